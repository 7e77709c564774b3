// The same node as broadcast.cpp.
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

public class Broadcast {
    static String[] neighbors = {};
    static final Set<String> values = new LinkedHashSet<>();
    static final Map<String, String> unacknowledged = new LinkedHashMap<>();
    static long lastId;

    static String field(String line, String key, String ends) {
        return line.substring(line.indexOf(key + ":") + key.length() + 1).split(ends, 2)[0];
    }

    static String field(String line, String name) {
        return field(line, '"' + name + '"', "[,}]");
    }

    static String send(String src, String dest, String fields) {
        String line = "{\"src\":" + src + ",\"dest\":" + dest + ",\"body\":{" + fields + "}}";
        System.out.println(line);
        return line;
    }

    static synchronized void handle(String line) {
        String src = field(line, "src"), me = field(line, "dest");
        String type = field(line, "type").replace("\"", ""), reply = "\"type\":\"" + type + "_ok\"";
        if (type.equals("broadcast_ok")) {
            unacknowledged.remove(field(line, "in_reply_to"));
            return;
        }
        if (type.equals("topology")) {
            neighbors = field(line, me, "]").substring(1).split(",");
        } else if (type.equals("broadcast") && values.add(field(line, "message"))) {
            String body = "\"type\":\"broadcast\",\"message\":" + field(line, "message");
            for (String dest : neighbors) {
                String id = Long.toString(++lastId);
                if (!dest.equals(src)) unacknowledged.put(id, send(me, dest, body + ",\"msg_id\":" + id));
            }
        } else if (type.equals("read")) {
            reply += ",\"messages\":" + values;
        }
        send(me, src, reply + ",\"in_reply_to\":" + field(line, "msg_id"));
    }

    static synchronized void retry() {
        unacknowledged.values().forEach(System.out::println);
    }

    public static void main(String[] arguments) {
        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(Broadcast::retry, 500, 500, TimeUnit.MILLISECONDS);
        new BufferedReader(new InputStreamReader(System.in)).lines().forEach(Broadcast::handle);
        System.exit(0);
    }
}
