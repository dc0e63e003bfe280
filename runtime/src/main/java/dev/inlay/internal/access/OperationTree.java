package dev.inlay.internal.access;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules for an operation by its path, exactly as Dapr does.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A node is one segment of a path. For each segment of an operation the first matching child is taken, in the
 *       order of the rules, without backtracking.
 *   <li>The first node on this path that has rules decides. So a rule for {@code /a} also applies to {@code /a/b},
 *       unless the manifest has a rule for {@code /a/b} and none for {@code /a}.
 *   <li>{@code **} matches any segment; {@code *} matches the last segment of an operation. At the end of a rule, both
 *       also match nothing. An asterisk within a segment matches any characters except a slash.
 *   <li>All rules for the same path are returned together.
 * </ul>
 */
final class OperationTree {

    private static final String ONE = "*";
    private static final String ANY = "**";

    private final Node root = new Node("");

    private static final class Node {
        private final String segment;
        private final List<Node> children = new ArrayList<>();
        private final List<OperationRule> rules = new ArrayList<>();

        Node(String segment) {
            this.segment = segment;
        }

        Node getOrAddChild(String name) {
            for (Node child : children) {
                if (child.segment.equals(name)) {
                    return child;
                }
            }
            Node added = new Node(name);
            children.add(added);
            return added;
        }

        @Nullable Node findChild(String name, boolean isLast) {
            for (Node child : children) {
                if (child.matches(name, isLast)) {
                    return child;
                }
            }
            return null;
        }

        private boolean matches(String name, boolean isLast) {
            if (segment.equals(ONE)) {
                return isLast;
            }
            return segment.equals(name) || segment.equals(ANY) || matchesPattern(segment, name);
        }
    }

    void add(String path, OperationRule rule) {
        Node node = root;
        for (String segment : segments(path)) {
            node = node.getOrAddChild(segment);
        }
        node.rules.add(rule);
    }

    /** All rules for an operation; empty if there are none. */
    List<OperationRule> find(String operation) {
        /** Splits a path; the result has at least one segment. Leading, trailing and repeated slashes are ignored. */
        List<String> segments = segments(operation);
        Node node = root;
        for (int i = 0; i < segments.size(); i++) {
            boolean isLast = i == segments.size() - 1;
            node = node.findChild(segments.get(i), isLast);
            if (node == null) {
                return List.of();
            }
            boolean decides = isLast || !node.segment.equals(ONE);
            if (!node.rules.isEmpty() && decides) {
                return node.rules;
            }
        }
        Node beneath = node.findChild(ONE, true);
        return beneath == null ? List.of() : beneath.rules;
    }

    /** Whether {@code *} is a segment before the last one, where it matches nothing. */
    static boolean hasIneffectiveWildcard(String path) {
        List<String> segments = segments(path);
        return segments.subList(0, segments.size() - 1).contains(ONE);
    }

    /** A path's segments, of which there is always one. Slashes at either end and empty segments mean nothing. */
    private static List<String> segments(String path) {
        List<String> segments = Arrays.stream(path.split("/"))
                .filter(segment -> !segment.isEmpty())
                .toList();
        return segments.isEmpty() ? List.of("") : segments;
    }

    /**
     * Whether a text matches a pattern in which an asterisk matches any characters. Takes at most the product of their
     * lengths.
     */
    private static boolean matchesPattern(String pattern, String text) {
        if (pattern.indexOf('*') < 0) {
            return pattern.equals(text);
        }
        int inPattern = 0;
        int inText = 0;
        int lastAsterisk = -1;
        int retryFrom = 0;
        while (inText < text.length()) {
            if (inPattern < pattern.length() && pattern.charAt(inPattern) == '*') {
                lastAsterisk = inPattern++;
                retryFrom = inText;
            } else if (inPattern < pattern.length() && pattern.charAt(inPattern) == text.charAt(inText)) {
                inPattern++;
                inText++;
            } else if (lastAsterisk >= 0) {
                inPattern = lastAsterisk + 1;
                inText = ++retryFrom;
            } else {
                return false;
            }
        }
        return pattern.substring(inPattern).chars().allMatch(rest -> rest == '*');
    }
}
