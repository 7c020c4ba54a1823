package org.apache.kafka.raft;

import org.apache.kafka.common.protocol.ApiMessage;

/** The request or the response of a call, on its way. {@code data} is what the receiver decodes. */
record Message(Call call, boolean isRequest, ApiMessage data) {
    static Message request(Call call) {
        return new Message(call, true, Wire.copyRequest(call.request().data()));
    }

    static Message response(Call call, ApiMessage data) {
        return new Message(call, false, Wire.copyResponse(data));
    }

    int from() {
        return isRequest ? call.from() : call.to();
    }

    int to() {
        return isRequest ? call.to() : call.from();
    }

    String label() {
        return isRequest ? call.label() : call.label() + "Response";
    }
}
