import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A unique-ids node that answers from a thread pool, after a delay. */
public class Ordinary {
    static String field(String line, String name) {
        return line.split("\"" + name + "\":")[1].split("[,}]")[0];
    }

    static void answer(String line) {
        String body = line.contains("\"init\"") ? "\"init_ok\""
                : "\"generate_ok\",\"id\":\"" + UUID.randomUUID() + System.nanoTime() + new Object().hashCode() + "\"";
        System.gc();
        System.out.println("{\"src\":" + field(line, "dest") + ",\"dest\":" + field(line, "src")
                + ",\"body\":{\"type\":" + body + ",\"in_reply_to\":" + field(line, "msg_id") + "}}");
    }

    public static void main(String[] arguments) {
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(3);
        new BufferedReader(new InputStreamReader(System.in)).lines()
                .forEach(line -> pool.schedule(() -> answer(line), 2, TimeUnit.MILLISECONDS));
    }
}
