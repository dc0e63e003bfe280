package dev.inlay.component.postgres.internal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The server's settings in a connection string, as {@code search_path}, sorted for a pooler, which refuses them in the startup message.
 *
 * @param settable those that a statement can set
 * @param startup what remains of {@code options}: proxies of hosted databases read such words
 */
record ServerSettings(Map<String, String> settable, Map<String, String> startup) {

    private static final String OPTIONS = "options";

    /** In {@code options}, a backslash keeps a space from ending the word. */
    private static final Pattern OPTION =
            Pattern.compile("(?:-c\\s*|--)(?<name>[\\w.-]+)=(?<value>(?:[^\\s\\\\]|\\\\.)*+)|(?:[^\\s\\\\]|\\\\.)++");

    static ServerSettings of(Map<String, String> parameters) {
        Map<String, String> settable = new LinkedHashMap<>();
        List<String> others = new ArrayList<>();
        Matcher option = OPTION.matcher(parameters.getOrDefault(OPTIONS, ""));
        while (option.find()) {
            String name = option.group("name");
            if (name == null) {
                others.add(option.group());
            } else {
                settable.put(name.replace('-', '_'), option.group("value").replaceAll("\\\\(.)", "$1"));
            }
        }
        settable.putAll(parameters);
        settable.remove(OPTIONS);
        return new ServerSettings(settable, others.isEmpty() ? Map.of() : Map.of(OPTIONS, String.join(" ", others)));
    }

    /** All of them as the value of {@code options}, for a startup message that reaches the server. */
    static String options(Map<String, String> parameters) {
        StringJoiner options = new StringJoiner(" ").add(parameters.getOrDefault(OPTIONS, ""));
        parameters.forEach((name, value) -> {
            if (!name.equals(OPTIONS)) {
                options.add("-c " + (name + "=" + value).replaceAll("[\\s\\\\]", "\\\\$0"));
            }
        });
        return options.toString().stripLeading();
    }

    /** @param isLocal whether they end with the transaction, or else with the session */
    static String statement(Map<String, String> settings, boolean isLocal) {
        return settings.entrySet().stream()
                .map(each ->
                        "set_config(" + literal(each.getKey()) + ", " + literal(each.getValue()) + ", " + isLocal + ")")
                .collect(Collectors.joining(", ", "select ", ""));
    }

    static String literal(String text) {
        return "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }
}
