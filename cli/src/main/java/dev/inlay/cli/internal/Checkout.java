package dev.inlay.cli.internal;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The checkout whose script {@code inlay} has started this process. Its programs are built when a command needs them. */
public final class Checkout {

    public static final String CONTROL_PLANE = "control-plane";
    public static final String SIDECAR = "sidecar";

    private static final List<String> SAMPLES = List.of("order-service", "client-service");

    private final @Nullable Path root;

    private Checkout(@Nullable Path root) {
        this.root = root;
    }

    /** Without a checkout, as in the archive, there is nothing to build. */
    public static Checkout ofProcess() {
        String root = System.getProperty("inlay.checkout", "");
        return new Checkout(root.isEmpty() ? null : Path.of(root));
    }

    public boolean exists() {
        return root != null;
    }

    public List<String> samplesNamed(String appId) {
        return SAMPLES.contains(appId) ? List.of(appId) : List.of();
    }

    /** The samples in whose folder a command runs, or whose files it names, also in the text of a script or a class path. */
    public List<String> samplesOf(Path directory, List<String> command) {
        Path checkout = root;
        if (checkout == null) {
            return List.of();
        }
        List<Path> files = Stream.of(
                        Stream.of("."),
                        command.stream(),
                        command.stream().flatMap(argument -> Stream.of(argument.split("[\\s:=;&'\"]+"))))
                .flatMap(words -> words)
                .filter(word -> word.equals(".") || word.contains("/"))
                .flatMap(word -> resolve(directory, word))
                .toList();
        return SAMPLES.stream()
                .filter(sample -> files.stream().anyMatch(file -> file.startsWith(checkout.resolve(sample))))
                .toList();
    }

    /** Follows symbolic links as far as the file exists. */
    private static Stream<Path> resolve(Path directory, String word) {
        try {
            File file = word.startsWith("/") ? new File(word) : new File(directory.toFile(), word);
            return Stream.of(file.getCanonicalFile().toPath());
        } catch (IOException | IllegalArgumentException e) {
            // It is no name of a file.
            return Stream.empty();
        }
    }

    /**
     * Builds those of the programs that are missing or older than their sources. The build shows its progress and its errors.
     *
     * @return false if it has failed
     */
    public boolean build(Collection<String> programs) throws IOException {
        if (root == null || programs.isEmpty()) {
            return true;
        }
        List<String> command = new ArrayList<>(
                List.of("sh", root.resolve("cli/src/main/checkout/build.sh").toString()));
        command.addAll(programs);
        Process build = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return build.onExit().join().exitValue() == 0;
    }
}
