package dev.inlay.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pod without credentials in a namespace of its own. The image of the sidecar gives it BusyBox and Java. */
final class Outsider {

    static final String NAMESPACE = "outsider";

    private static final String EXEC = "kubectl exec -n " + NAMESPACE + " outsider ";
    private static final Pattern STATUS = Pattern.compile("HTTP/1.1 (\\d+)");

    private Outsider() {}

    static void start(Cluster cluster) {
        cluster.createNamespace(NAMESPACE);
        cluster.apply(NAMESPACE, Cluster.manifest("outsider.yaml", Map.of()));
        cluster.awaitReady(NAMESPACE, "app", "outsider", 1, "1/1");
        Shell.run(EXEC + "-i -- sh -c 'mkdir -p /tmp/dev/inlay/e2e; cat >/tmp/dev/inlay/e2e/Load.class'"
                + " <tests/kubernetes/target/test-classes/dev/inlay/e2e/Load.class");
    }

    /** Returns the body of a successful request; the arguments are those of wget. */
    static String body(String arguments) {
        return Shell.run(EXEC + "-- wget -q -O - " + arguments);
    }

    /** Returns the status of a request; the arguments are those of wget. */
    static int status(String arguments) {
        String output =
                Shell.attempt(EXEC + "-- wget -S -O /dev/null " + arguments).output();
        Matcher status = STATUS.matcher(output);
        assertThat(status.find()).as(output).isTrue();
        return Integer.parseInt(status.group(1));
    }

    /** Returns the response to a text that is sent over TCP; the text is a format of printf. */
    static String send(String host, int port, String text) {
        return Shell.attempt(EXEC + "-- sh -c \"printf '" + text + "' | nc -w 10 " + host + " " + port + "\"")
                .output();
    }

    /** Runs an action while {@link Load} runs with these arguments, and returns what it has printed. */
    static String underLoad(String arguments, Runnable action) throws IOException {
        Path output = Cli.outputFile();
        String line = EXEC + "-i -- java -Xmx32m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp /tmp dev.inlay.e2e.Load "
                + arguments;
        Process load = Shell.start(line, output);
        try {
            Cluster.eventually()
                    .untilAsserted(() -> assertThat(Cluster.read(output)).contains("started"));
            action.run();
        } finally {
            load.getOutputStream().close();
        }
        return Cli.await(line, load, output).output();
    }
}
