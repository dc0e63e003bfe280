package dev.inlay.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes the class archive of a control plane from its first start, where the build has saved the time for a training. */
final class ControlPlaneArchive {

    private ControlPlaneArchive() {}

    /** @param program the launcher {@code control-plane}, which the builder starts */
    static Process start(ProcessBuilder builder, Path program) throws IOException {
        Path folder = program.toAbsolutePath().resolveSibling("..").normalize();
        JarCache.Copy target =
                new JarCache.Copy(folder.resolve("inlay-control-plane.jar"), folder.resolve("inlay-control-plane.jsa"));
        if (!Files.exists(target.jar()) || Files.exists(target.archive()) || !Files.isWritable(folder)) {
            return builder.start();
        }
        Path classes =
                folder.resolve("inlay-control-plane." + ProcessHandle.current().pid());
        builder.environment().put("INLAY_RUN_CLASS_LIST", classes.toString());
        Process process = builder.start();
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> options = List.of("-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED");
        new ClassRecording(process.toHandle(), classes, ClassRecording.USUAL_QUIET_PERIOD)
                .archiveWhenQuiet(new JavaCommand(java, "", options, target.jar(), List.of()), target);
        return process;
    }
}
