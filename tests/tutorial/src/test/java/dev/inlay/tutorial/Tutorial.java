package dev.inlay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The instructions of docs/tutorial.md. Each fenced block of a numbered step must be one of these:
 *
 * <ul>
 *   <li>a file, after "Create `path`:" or "Replace `path`:";
 *   <li>commands, in the language {@code sh};
 *   <li>lines of the application's log, in the language {@code text}, after a sentence with "The log shows";
 *   <li>the output of the commands before it, in the language {@code text}.
 * </ul>
 */
final class Tutorial {

    static final Path ROOT = Path.of(property("inlay.root"));

    private static final Pattern STEP = Pattern.compile("(?ms)^## (\\d+)\\. (.*?)(?=^## |\\z)");
    private static final Pattern BLOCK = Pattern.compile("(?ms)(.*?)^```(\\w*)\n(.*?)^```$");
    private static final Pattern FILE = Pattern.compile("(?:Create|Replace) `([^`]+)`:\\s*$");

    private static final Pattern TEXT_PAIR = Pattern.compile("\\| `([^`]+)` \\| `([^`]+)` \\|");

    sealed interface Instruction {}

    record SourceFile(String path, String content) implements Instruction {}

    record Commands(String script, @Nullable String output) implements Instruction {}

    record Log(String lines) implements Instruction {}

    private final String text;
    private final List<List<Instruction>> steps = new ArrayList<>();

    Tutorial() throws IOException {
        text = Files.readString(ROOT.resolve("docs/tutorial.md"));
        for (MatchResult step : STEP.matcher(text).results().toList()) {
            steps.add(instructions(step.group(2)));
            assertThat(step.group(1)).as("the number of a step").isEqualTo(String.valueOf(steps.size()));
        }
        assertThat(steps).as("steps (each needs a test that follows it)").hasSize(10);
    }

    static String property(String name) {
        return Objects.requireNonNull(System.getProperty(name), () -> name + " is not set (expected: a run by Maven)");
    }

    /** The instructions of these steps, both included. */
    List<Instruction> steps(int first, int last) {
        return steps.subList(first - 1, last).stream().flatMap(List::stream).toList();
    }

    /** The command for Gradle that the page gives for each command for Maven. */
    Map<String, String> gradleCommands() {
        return table("| Maven | Gradle |");
    }

    /** The text for Spring Boot 3.5 that the page gives for each text for Spring Boot 4. */
    Map<String, String> springBoot3Texts() {
        return table("| Spring Boot 4 | Spring Boot 3.5 |");
    }

    private Map<String, String> table(String header) {
        int start = text.indexOf(header);
        return TEXT_PAIR
                .matcher(text.substring(start, text.indexOf("\n\n", start)))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> row.group(2)));
    }

    private static List<Instruction> instructions(String step) {
        List<Instruction> instructions = new ArrayList<>();
        for (MatchResult block : BLOCK.matcher(step).results().toList()) {
            String introduction = block.group(1);
            String language = block.group(2);
            String content = block.group(3);
            Matcher file = FILE.matcher(introduction);
            int last = instructions.size() - 1;
            if (file.find()) {
                instructions.add(new SourceFile(file.group(1), content));
            } else if (language.equals("sh")) {
                instructions.add(new Commands(content.strip(), null));
            } else if (language.equals("text") && introduction.contains("The log shows")) {
                instructions.add(new Log(content));
            } else if (language.equals("text")
                    && last >= 0
                    && instructions.get(last) instanceof Commands commands
                    && commands.output() == null) {
                instructions.set(last, new Commands(commands.script(), content));
            } else {
                throw new AssertionError("This block is neither a file, nor commands, nor their output:\n" + content);
            }
        }
        return instructions;
    }
}
