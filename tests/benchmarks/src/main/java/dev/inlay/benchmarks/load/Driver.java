package dev.inlay.benchmarks.load;

import dev.inlay.benchmarks.rig.HttpApiClient;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * A JVM that generates the load of one contender, so that no other's code spoils its profiles or shares its warm-up. It gets a line with
 * the length, the rate and the name of a work, and returns a line with the result.
 */
public final class Driver implements Entrant {

    private static final String PORT = "--driver-port=";
    private static final String UNKNOWN = "unknown";

    /** In place of a rate: as fast as the responses allow. */
    private static final int CLOSED_LOOP = 0;

    /** The same with one caller. */
    private static final int ONE_CALLER = -1;

    private final int port;
    private final ChildProcess process;
    private final List<MeasuredProcess> processes;

    /**
     * Starts a driver and waits until it is ready, so that the start of the next program does not compete with it.
     *
     * @param main a class whose main method calls {@link #serve}; it gets the arguments, and one more after them
     * @param servers the JVMs that it calls
     */
    public Driver(Rig rig, Class<?> main, List<ChildProcess> servers, String... arguments) throws IOException {
        this(rig, Rig.Compilers.BOTH, main, servers, arguments);
    }

    /** The same with a choice of the JIT compilers. */
    public Driver(Rig rig, Rig.Compilers compilers, Class<?> main, List<ChildProcess> servers, String... arguments)
            throws IOException {
        this(rig, compilers, null, main, servers, arguments);
    }

    /** The same with the jars of a folder before the usual class path. */
    public Driver(
            Rig rig,
            Rig.Compilers compilers,
            @Nullable Path libraries,
            Class<?> main,
            List<ChildProcess> servers,
            String... arguments)
            throws IOException {
        this.port = FreePorts.find();
        this.process = rig.java(
                compilers,
                libraries,
                main,
                Stream.concat(Stream.of(arguments), Stream.of(PORT + port)).toArray(String[]::new));
        this.processes = Stream.concat(Stream.of(process), servers.stream())
                .map(MeasuredProcess::new)
                .toList();
        process.awaitReady(() -> UNKNOWN.equals(exchange("", Duration.ZERO, CLOSED_LOOP)));
    }

    public ChildProcess process() {
        return process;
    }

    /**
     * Runs the operations that the benchmark asks for, until the process is stopped. A failure ends the process.
     *
     * @param arguments those of the main method
     * @param operations by the name of their work
     */
    public static void serve(String[] arguments, Map<String, Operation> operations) {
        serve(arguments, operations, 1);
    }

    /** The same with a multiple of the usual number of callers. */
    public static void serve(String[] arguments, Map<String, Operation> operations, int timesTheCallers) {
        serveWithCallers(
                arguments,
                operations,
                timesTheCallers * Settings.from(System.getenv()).concurrency());
    }

    /** The same with any number of callers. */
    public static void serveWithCallers(String[] arguments, Map<String, Operation> operations, int callers) {
        LoadGenerator generator = new LoadGenerator(callers);
        int port = Integer.parseInt(arguments[arguments.length - 1].substring(PORT.length()));
        try (ServerSocket server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
            while (true) {
                try (Socket socket = server.accept()) {
                    String[] request = readLine(socket).split(" ", 3);
                    Operation operation = operations.get(request[2]);
                    writeLine(
                            socket,
                            operation == null
                                    ? UNKNOWN
                                    : run(
                                            generator,
                                            operation,
                                            Duration.parse(request[0]),
                                            Integer.parseInt(request[1])));
                }
            }
        } catch (IOException | RuntimeException e) {
            LoggerFactory.getLogger(Driver.class).error("the load has failed", e);
            Runtime.getRuntime().halt(1);
        }
    }

    private static String run(LoadGenerator generator, Operation operation, Duration length, int rate) {
        if (rate > CLOSED_LOOP) {
            return new FixedRate(rate).latency(operation, length).toString();
        }
        if (length.isZero()) {
            HttpApiClient.awaitSuccess(operation::call);
        }
        Round round = (rate == ONE_CALLER ? new LoadGenerator(1) : generator).run(operation, length);
        return round.calls() + " " + round.elapsed();
    }

    @Override
    public @Nullable Load load(String work) {
        return load(work, CLOSED_LOOP);
    }

    @Nullable Load loadOfOneCaller(String work) {
        return load(work, ONE_CALLER);
    }

    private @Nullable Load load(String work, int callers) {
        AtomicReference<String> first = new AtomicReference<>("");
        process.awaitReady(() -> {
            first.set(exchange(work, Duration.ZERO, callers));
            return true;
        });
        if (UNKNOWN.equals(first.get())) {
            return null;
        }
        return new Load() {
            @Override
            public Round run(Duration length) throws IOException {
                String[] response = exchange(work, length, callers).split(" ", 2);
                return new Round(Long.parseLong(response[0]), Duration.parse(response[1]));
            }

            @Override
            public Duration latency(Duration length, int callsPerSecond) throws IOException {
                return Duration.parse(exchange(work, length, callsPerSecond));
            }
        };
    }

    private String exchange(String work, Duration length, int rate) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            writeLine(socket, length + " " + rate + " " + work);
            return readLine(socket);
        } catch (EOFException e) {
            throw new IllegalStateException("'" + work + "' has failed:\n" + String.join("\n", process.lines()), e);
        }
    }

    private static void writeLine(Socket socket, String line) throws IOException {
        new DataOutputStream(socket.getOutputStream()).writeUTF(line);
    }

    private static String readLine(Socket socket) throws IOException {
        return new DataInputStream(socket.getInputStream()).readUTF();
    }

    @Override
    public List<MeasuredProcess> processes() {
        return processes;
    }
}
