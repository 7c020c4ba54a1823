import java.io.*;
import java.lang.reflect.InvocationTargetException;
import java.util.*;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs Kafka's command-line tools in one JVM, because starting one takes longer than any of them. Each line of input has a tool's
 * own input, its class and its arguments, with tabs between them. Each line of output has an exit code and what the tool printed.
 */
class Tools {
  static Integer code;

  public static void main(String[] unused) throws Exception {
    var commands = new Scanner(System.in);
    var results = System.out;
    var hooks = new ArrayList<Runnable>();
    Exit.setShutdownHookAdder((name, hook) -> hooks.add(hook));
    Exit.setExitProcedure((status, message) -> code = code == null ? status : code);
    while (commands.hasNextLine()) {
      var words = commands.nextLine().split("\t");
      var printed = new ByteArrayOutputStream();
      System.setIn(new ByteArrayInputStream(words[0].replace(' ', '\n').getBytes()));
      System.setOut(new PrintStream(printed, true));
      System.setErr(System.out);
      code = null;
      try {
        Object arguments = Arrays.copyOfRange(words, 2, words.length);
        Class.forName("org.apache.kafka.tools." + words[1]).getMethod("main", String[].class).invoke(null, arguments);
      } catch (InvocationTargetException failure) {
        System.out.println(failure.getCause());
        code = 1;
      }
      hooks.forEach(Runnable::run);
      hooks.clear();
      results.println((code == null ? 0 : code) + " " + printed.toString().replaceAll("\\s+", " "));
    }
  }
}
