package dev.inlay.internal.failure;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Says which frames of a stack tell a developer the most. The packages of an application are not known, and a list of libraries is never
 * complete. So all unknown organizations take turns, and the deep stack of one library cannot push out the application.
 */
final class FrameRanks {

    /** The rank of a frame that is never shown. */
    static final int NONE = Integer.MAX_VALUE;

    /** The frames of frameworks that are shown at the top of a stack. */
    private static final int TOP = 3;

    private static final int TOP_WITHOUT_APPLICATION = 8;

    /** A sample application has a package within that of its framework. */
    private static final Pattern FRAMEWORKS = Pattern.compile(
            "(java|javax|jakarta|jdk|sun|com\\.sun|kotlin|kotlinx|reactor|dev\\.inlay|com\\.(fasterxml|mysql|zaxxer)"
                    + "|io\\.(grpc|lettuce|micrometer|netty|r2dbc)"
                    + "|org\\.(aspectj|hibernate|jdbi|jooq|mariadb|postgresql|springframework|sqlite))\\.(?!samples\\.)");

    private FrameRanks() {}

    /** Whether the frame can be a line of the application. A proxy has the package of the class that it extends. */
    static boolean isOfApplication(StackTraceElement frame) {
        String type = frame.getClassName();
        return !FRAMEWORKS.matcher(type).lookingAt() && !type.contains("$$");
    }

    /** The rank of each frame. The lowest is the most important. */
    static int[] of(List<StackTraceElement> stack) {
        int[] ranks = new int[stack.size()];
        Arrays.fill(ranks, NONE);
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Integer> outermost = new HashMap<>();
        for (int i = 0; i < ranks.length; i++) {
            if (isOfApplication(stack.get(i))) {
                String organization = organizationOf(stack.get(i));
                ranks[i] = counts.merge(organization, 1, Integer::sum) - 1;
                outermost.put(organization, i);
                if (i > 0 && ranks[i] == 0) {
                    // The method of a library that the line has called.
                    promote(ranks, i - 1, 2);
                }
            }
        }
        outermost.values().forEach(entry -> promote(ranks, entry, 1));
        IntStream.range(0, Math.min(ranks.length, counts.isEmpty() ? TOP_WITHOUT_APPLICATION : TOP))
                .takeWhile(i -> !isOfApplication(stack.get(i)))
                .forEach(i -> promote(ranks, i, i + 1));
        return ranks;
    }

    private static void promote(int[] ranks, int frame, int rank) {
        ranks[frame] = Math.min(ranks[frame], rank);
    }

    /** The first two parts of the package. */
    private static String organizationOf(StackTraceElement frame) {
        String type = frame.getClassName();
        int second = type.indexOf('.', type.indexOf('.') + 1);
        return type.substring(0, second < 0 ? type.indexOf('.') + 1 : second);
    }
}
