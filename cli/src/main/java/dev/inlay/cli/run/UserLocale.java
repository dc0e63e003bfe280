package dev.inlay.cli.run;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps arguments and variables intact in an ASCII locale, where Java replaces each other character by {@code ?}. The launcher
 * script gives this JVM a UTF-8 locale, which applications must not inherit. Where it has not, a shell decodes the text.
 */
final class UserLocale {

    /** The user's {@code LC_ALL}, as the launcher script found it; empty if it was not set. */
    private static final String PROPERTY = "inlay.user-lc-all";

    private static final String LC_ALL = "LC_ALL";

    /** The script is in a variable, because other users can read command lines and it may contain secrets. */
    private static final String SCRIPT_VARIABLE = "INLAY_START_SCRIPT";

    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_]\\w*");

    private UserLocale() {}

    /** The locale of this JVM, for Inlay's own programs: they get paths as arguments, too. */
    static Map<String, String> ofThisProcess() {
        String value = System.getenv(LC_ALL);
        return value == null || System.getProperty(PROPERTY) == null ? Map.of() : Map.of(LC_ALL, value);
    }

    /** Prepares a process with the user's locale and with additional variables. */
    static ProcessBuilder processBuilder(List<String> command, Map<String, String> variables) {
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        String original = System.getProperty(PROPERTY);
        if ("".equals(original)) {
            environment.remove(LC_ALL);
        } else if (original != null) {
            environment.put(LC_ALL, original);
        }
        environment.putAll(variables);
        boolean isEncodable = Stream.of(command, variables.keySet(), variables.values())
                .flatMap(texts -> texts.stream())
                .allMatch(UserLocale::isEncodable);
        if (!isEncodable
                && ExecutableFinder.find("/bin/sh", Path.of(""), Map.of()).isPresent()) {
            environment.keySet().removeAll(variables.keySet());
            environment.put(SCRIPT_VARIABLE, octal(script(command, variables, environment)));
            builder.command("/bin/sh", "-c", "eval \"$(printf %b \"$" + SCRIPT_VARIABLE + "\")\"");
        }
        return builder;
    }

    /** Java encodes the arguments and variables of processes with the charset of the locale. */
    private static boolean isEncodable(String text) {
        Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
        return charset.newEncoder().canEncode(text);
    }

    private static String script(List<String> command, Map<String, String> variables, Map<String, String> inherited) {
        StringBuilder script = new StringBuilder("unset " + SCRIPT_VARIABLE + "\n");
        // A shell drops variables with names such as server.port.
        List<String> words = new ArrayList<>();
        inherited.forEach((name, value) -> {
            if (!SHELL_NAME.matcher(name).matches()) {
                words.add(name + "=" + value);
            }
        });
        variables.forEach((name, value) -> {
            if (SHELL_NAME.matcher(name).matches()) {
                script.append("export ").append(quote(name + "=" + value)).append('\n');
            } else {
                words.add(name + "=" + value);
            }
        });
        if (!words.isEmpty()) {
            words.addAll(0, List.of("/usr/bin/env", "--"));
        }
        words.addAll(command);
        return script + "exec " + words.stream().map(UserLocale::quote).collect(Collectors.joining(" "));
    }

    private static String quote(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** The UTF-8 bytes in ASCII, as {@code printf %b} reads them. */
    private static String octal(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte one : text.getBytes(StandardCharsets.UTF_8)) {
            escaped.append(one < 0 || one == '\\' ? String.format("\\0%03o", one & 0xFF) : String.valueOf((char) one));
        }
        return escaped.toString();
    }
}
