package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Whenever one of its inner publishers ends, Reactor's {@code flatMap} goes through all others, so its time is quadratic in its
 * concurrency. No hook counts those steps, and class files do not show arguments plainly, so this reads the sources.
 */
class FanOutTests {

    private static final Path ROOT = Path.of("..", "..");
    private static final List<String> MODULES = List.of(
            "api", "runtime", "network", "components", "platform-starter", "control-plane", "dashboard", "sidecar");
    private static final Pattern OPERATOR = Pattern.compile("\\.(flatMap|merge)(Sequential)?(DelayError)?\\(");
    private static final Pattern UNBOUNDED =
            Pattern.compile("\\s*(Integer\\.MAX_VALUE|(Math\\.max\\(1, )?\\w+\\.size\\(\\)\\)?)\\s*");

    @Test
    void noFlatMapHasAConcurrencyThatGrowsWithItsInput() throws IOException {
        List<String> found = new ArrayList<>();
        for (String module : MODULES) {
            for (Path file : sources(module)) {
                unbounded(Files.readString(file)).forEach(limit -> found.add(file.getFileName() + ": " + limit));
            }
        }

        assertThat(found)
                .as("use a fixed concurrency, or Mono.when to subscribe to all at once")
                // A stream for each kind of resource.
                .containsExactly("OperatorSource.java: all.size()");
    }

    private static List<Path> sources(String module) throws IOException {
        Path folder = ROOT.resolve(module);
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.walk(folder, 1)) {
            for (Path root : modules.map(each -> each.resolve("src/main/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(root)) {
                    files.filter(Files::isRegularFile).forEach(sources::add);
                }
            }
        }
        return sources;
    }

    private static List<String> unbounded(String source) {
        return OPERATOR.matcher(source)
                .results()
                .flatMap(call -> arguments(source, call.end()).stream().skip(1))
                .filter(UNBOUNDED.asMatchPredicate())
                .map(String::strip)
                .toList();
    }

    private static List<String> arguments(String source, int start) {
        List<String> arguments = new ArrayList<>();
        int from = start;
        int depth = 1;
        for (int at = start; depth > 0 && at < source.length(); at++) {
            char next = source.charAt(at);
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
            if (depth == 0 || (depth == 1 && next == ',')) {
                arguments.add(source.substring(from, at));
                from = at + 1;
            }
        }
        return arguments;
    }
}
