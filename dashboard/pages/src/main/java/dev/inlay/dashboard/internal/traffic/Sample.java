package dev.inlay.dashboard.internal.traffic;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A line of Prometheus's text format.
 *
 * @param name the name of the series, such as {@code dapr_component_state_count}
 */
record Sample(String name, Map<String, String> labels, double value) {

    String label(String label) {
        return labels.getOrDefault(label, "");
    }

    /** Reads the samples whose names match. Comments, and lines that are not valid, are left out. */
    static List<Sample> parse(String text, Predicate<String> names) {
        List<Sample> samples = new ArrayList<>();
        text.lines().forEach(line -> {
            int end = nameEnd(line);
            if (end > 0 && names.test(line.substring(0, end))) {
                parseRest(line, end, samples);
            }
        });
        return samples;
    }

    private static int nameEnd(String line) {
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '{' || c == ' ') {
                return i;
            } else if (c == '#') {
                return 0;
            }
        }
        return 0;
    }

    private static void parseRest(String line, int nameEnd, List<Sample> samples) {
        Map<String, String> labels = new HashMap<>();
        int position = nameEnd;
        if (line.charAt(position) == '{') {
            position++;
            while (position < line.length() && line.charAt(position) != '}') {
                int equals = line.indexOf("=\"", position);
                if (equals < 0) {
                    return;
                }
                StringBuilder value = new StringBuilder();
                int end = readValue(line, equals + 2, value);
                labels.put(line.substring(position, equals).strip(), value.toString());
                position = end < line.length() && line.charAt(end) == ',' ? end + 1 : end;
            }
            position++;
        }
        String[] rest =
                line.substring(Math.min(position, line.length())).strip().split(" ", 2);
        try {
            samples.add(new Sample(line.substring(0, nameEnd), labels, number(rest[0])));
        } catch (NumberFormatException e) {
            // The line is not valid.
        }
    }

    /** Reads up to the closing quote, and returns the position after it. */
    private static int readValue(String line, int start, StringBuilder value) {
        int position = start;
        while (position < line.length() && line.charAt(position) != '"') {
            char c = line.charAt(position);
            if (c == '\\' && position + 1 < line.length()) {
                position++;
                c = line.charAt(position) == 'n' ? '\n' : line.charAt(position);
            }
            value.append(c);
            position++;
        }
        return position + 1;
    }

    static double number(String text) {
        return switch (text) {
            case "+Inf" -> Double.POSITIVE_INFINITY;
            case "-Inf" -> Double.NEGATIVE_INFINITY;
            default -> Double.parseDouble(text);
        };
    }
}
