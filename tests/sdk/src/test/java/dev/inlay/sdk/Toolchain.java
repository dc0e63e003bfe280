package dev.inlay.sdk;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Provides Node.js and Python with the packages that the scripts import. The packages are installed in the folder
 * {@code target} once. Tests are skipped if a required program is missing.
 */
final class Toolchain {

    private static final Path SCRIPTS = property("inlay.sdk.scripts");
    private static final Path TARGET = property("inlay.sdk.target");
    private static final String NEWEST_PYTHON = "python-1.19";
    private static final Duration INSTALLATION_TIMEOUT = Duration.ofMinutes(5);

    private Toolchain() {}

    private static Path property(String name) {
        return Path.of(Objects.requireNonNull(System.getProperty(name), () -> "Set -D" + name + "."));
    }

    /** Returns the start script of the packaged sidecar. */
    static Path sidecar() {
        Path program = property("inlay.sidecar");
        if (!Files.isExecutable(program)) {
            throw new IllegalStateException(
                    program + " does not exist. Run ./mvnw -Psdk -pl tests/sdk -am verify to build it.");
        }
        return program;
    }

    /** Returns the start script of the packaged placement service. */
    static Path placement() {
        return sidecar()
                .resolveSibling("../../../control-plane/target/bin/placement")
                .normalize();
    }

    static boolean hasNode() {
        return isInstalled("node") && isInstalled("npm");
    }

    static boolean hasPython() {
        return isInstalled("python3") && succeeds(List.of("python3", "-c", "import venv, ensurepip"));
    }

    /**
     * Skips the current test if a requirement is not met. Also prints the reason, because Surefire does not show it.
     */
    static void assume(boolean isMet, String reason) {
        if (!isMet) {
            System.out.println(reason);
        }
        assumeTrue(isMet, reason);
    }

    static void assumeNode() {
        assume(hasNode(), "skipped: install node and npm to run the JavaScript tests");
    }

    static void assumePython() {
        assume(hasPython(), "skipped: install python3 with pip and venv to run the Python tests");
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(Pattern.quote(File.pathSeparator)))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    private static boolean succeeds(List<String> command) {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the folder with the JavaScript scripts and the packages that they import. */
    static Path javascript() throws IOException {
        assumeNode();
        return nodePackages(copy(SCRIPTS.resolve("javascript"), TARGET.resolve("sdk/javascript")));
    }

    /** Returns the folder with the Python scripts. */
    static Path pythonScripts() {
        return SCRIPTS.resolve("python");
    }

    /** Installs the packages of the lock file in a folder, unless they are already installed. */
    static Path nodePackages(Path folder) throws IOException {
        install(
                folder.resolve("package-lock.json"),
                folder.resolve("node_modules/installed.txt"),
                folder,
                List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"));
        return folder;
    }

    /** Returns the path of a Python interpreter with Dapr's SDK and the packages of the samples. */
    static String python() throws IOException {
        return environment("python");
    }

    /** Returns the folder with the scripts that need the newest SDK for Python. */
    static Path newestPythonScripts() {
        return SCRIPTS.resolve(NEWEST_PYTHON);
    }

    /** Returns the path of a Python interpreter with the newest SDK. */
    static String newestPython() throws IOException {
        return environment(NEWEST_PYTHON);
    }

    /** Returns the folder with the script of an agent. */
    static Path agentScripts() {
        return SCRIPTS.resolve("agent");
    }

    /** Returns the path of a Python interpreter with Dapr Agents, most of whose dependencies are never imported. */
    static String agentPython() throws IOException {
        // Dapr Agents declares Python 3.13 as its newest, but has no native code.
        return environment("agent", "--no-deps", "--no-compile", "--ignore-requires-python");
    }

    /** Installs the requirements of a folder of scripts in a virtual environment of the same name. */
    private static synchronized String environment(String name, String... pipOptions) throws IOException {
        assumePython();
        Path home = Files.createDirectories(TARGET.resolve("sdk")).resolve(name);
        String python = home.resolve("bin/python").toString();
        Path requirements = SCRIPTS.resolve(name).resolve("requirements.txt");
        Path installed = home.resolve("installed.txt");
        if (!isCurrent(requirements, installed)) {
            run(TARGET, List.of("python3", "-m", "venv", "--clear", home.toString()));
        }
        List<String> pip = new ArrayList<>(List.of(
                python, "-m", "pip", "install", "-q", "--disable-pip-version-check", "-r", requirements.toString()));
        pip.addAll(List.of(pipOptions));
        install(requirements, installed, TARGET, pip);
        return python;
    }

    /** Runs the command unless {@code installed} is a copy of {@code required}, the list of packages. */
    private static synchronized void install(Path required, Path installed, Path folder, List<String> command)
            throws IOException {
        if (!isCurrent(required, installed)) {
            run(folder, command);
            Files.copy(required, installed, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static boolean isCurrent(Path required, Path installed) throws IOException {
        return Files.exists(installed) && Files.mismatch(required, installed) == -1;
    }

    private static void run(Path folder, List<String> command) throws IOException {
        Path outputFolder = Files.createDirectories(TARGET.resolve("sdk/installation"));
        try (ScriptProcess script = ScriptProcess.start(folder, outputFolder, Map.of(), command)) {
            script.awaitSuccess(INSTALLATION_TIMEOUT);
        }
    }

    /** Copies all files of a folder to another one, keeps other files there, and returns it. */
    static Path copy(Path folder, Path copy) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path to = copy.resolve(folder.relativize(file));
                Files.createDirectories(to.resolve("..").normalize());
                Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return copy;
    }

    /** Creates a folder in {@code target} if it does not exist, and returns it. */
    static Path target(String name) throws IOException {
        return Files.createDirectories(TARGET.resolve(name));
    }
}
