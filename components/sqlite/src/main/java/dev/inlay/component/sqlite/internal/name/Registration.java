package dev.inlay.component.sqlite.internal.name;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The id of an instance's row. Dapr only needs a unique id. This one contains the program as well, to distinguish
 * replicas from another application with the same app id.
 *
 * @param unique different for each instance
 * @param program the same for all instances of one program
 */
record Registration(String unique, String program) {

    private static final char SEPARATOR = ' ';

    /** The registration of this process. */
    static Registration ofThisProcess() {
        String command = System.getProperty("sun.java.command", "");
        return new Registration(
                UUID.randomUUID().toString(), program(command, Path.of("").toAbsolutePath()));
    }

    /**
     * The jar, or the main class with its working directory. Without arguments, because they may contain secrets.
     *
     * @param command the command of the JVM: jar or class, then arguments
     */
    static String program(String command, Path folder) {
        int end = command.indexOf(SEPARATOR);
        String first = end < 0 ? command : command.substring(0, end);
        try {
            Path jar = folder.resolve(first).normalize();
            return first.endsWith(".jar") && Files.exists(jar) ? jar.toString() : first + " in " + folder;
        } catch (InvalidPathException noFile) {
            return first;
        }
    }

    String id() {
        return unique + SEPARATOR + program;
    }

    /** The other programs of these registrations. Registrations of Dapr contain no program. */
    Set<String> otherPrograms(Collection<String> registrations) {
        Set<String> others = new TreeSet<>();
        for (String each : registrations) {
            int separator = each.indexOf(SEPARATOR);
            if (separator > 0 && !each.substring(separator + 1).equals(program)) {
                others.add(each.substring(separator + 1));
            }
        }
        return others;
    }
}
