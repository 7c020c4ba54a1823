package org.apache.kafka.raft;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** Reads one JSON request per line from stdin, and writes one response per line to stdout. */
final class JsonLines {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record Response(JsonNode id, Object result, String failure, String error) {}

    private static final int BUFFER_BYTES = 1 << 16;

    private JsonLines() {}

    /** Returns when stdin ends. {@code handler} returns the result, as anything that Jackson can write, or null. */
    static void serve(Function<JsonNode, Object> handler) throws IOException {
        var json = new ObjectMapper();
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8), BUFFER_BYTES);
        try (var out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), BUFFER_BYTES)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                out.write(json.writeValueAsBytes(respond(json.readTree(line), handler)));
                out.write('\n');
                if (!in.ready()) {
                    out.flush();
                }
            }
        }
    }

    private static Response respond(JsonNode request, Function<JsonNode, Object> handler) {
        JsonNode id = request.get("id");
        try {
            return new Response(id, handler.apply(request), null, null);
        } catch (NodeFailure failure) {
            failure.getCause().printStackTrace();
            return new Response(id, null, failure.getMessage(), null);
        } catch (LinkageError error) {
            error.printStackTrace();
            return new Response(id, null, null, "The classes do not fit Kafka 4.4.0: " + error);
        } catch (AdapterFault | RuntimeException error) {
            error.printStackTrace();
            return new Response(id, null, null, error.toString());
        }
    }
}
