package dev.inlay.testkit.internal.classlist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Runs a jar in JVMs that record which classes they load, and merges the lists of all runs. */
final class ClassListRecorder {

    /** Each JVM numbers its classes, so the numbers of two lists collide. Only classes with a source refer to them. */
    private static final Pattern ID = Pattern.compile(" id: \\d+$");

    private final Path jar;
    private final Path folder;
    private final List<String> options;
    private final List<Path> lists = new ArrayList<>();

    /**
     * @param folder an existing folder for the lists of the single runs
     * @param options options of the program's launcher that change which classes are loaded
     */
    ClassListRecorder(Path jar, Path folder, String... options) {
        this.jar = jar;
        this.folder = folder;
        this.options = List.of(options);
    }

    /** The command of a new run: Java and its options up to the jar. The flags of the program follow. */
    List<String> command() {
        Path list = folder.resolve("run-" + lists.size() + ".classlist");
        lists.add(list);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:DumpLoadedClassList=" + list,
                "-Xlog:disable",
                "-Xlog:all=error:stderr",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        command.addAll(List.of("-jar", jar.toString()));
        return command;
    }

    /** Writes the classes of all runs, which must have ended, each once and in the order in which they were loaded. */
    void writeTo(Path target) throws IOException {
        Set<String> classes = new LinkedHashSet<>();
        for (Path list : lists) {
            for (String line : Files.readAllLines(list)) {
                if (isPortable(line)) {
                    classes.add(ID.matcher(line).replaceFirst(""));
                }
            }
        }
        Files.write(target, classes);
    }

    /**
     * Images and the .tar.gz use the list in another folder and with another build of the JDK. The class of a program's own
     * class loader has the path of its source, and {@code @cp} has indexes into the class files of this JDK.
     */
    private static boolean isPortable(String line) {
        return !line.contains(" source: ") && !line.startsWith("@cp ");
    }
}
