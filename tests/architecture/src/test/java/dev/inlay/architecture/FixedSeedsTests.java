package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.architecture.Sources.Source;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A test that draws other values in each build fails for a change that has nothing to do with it. Keys from {@code SecureRandom} and
 * names from {@code UUID} are not looked for: they decide nothing.
 */
class FixedSeedsTests {

    private static final String CLOCK = "[^;\\n]*(nanoTime|currentTimeMillis|now)\\(";

    /** A pattern is tried only in files with its word, which is found much faster. */
    private static final List<Chance> CHANCES = List.of(
            new Chance("Random", "(?<!Secure)Random(\\(\\)|::new)|ThreadLocalRandom\\.|Random\\(" + CLOCK),
            new Chance("RandomGenerator", "RandomGenerator\\.(getDefault|of)\\("),
            new Chance("random", "Math(\\.|::)random\\b|kotlin\\.random\\."),
            new Chance("shuffle", "shuffle\\([^,;]*\\);"),
            new Chance("seed", "seed =" + CLOCK),
            new Chance("SEED", "SEED =" + CLOCK),
            new Chance(
                    "jqwik",
                    "@(net\\.jqwik\\.api\\.)?Property\\b(?!\\([^)]*\\bseed = \"-?\\d)|@Example\\b[^{]*@ForAll"));

    private record Chance(String word, Pattern pattern) {

        Chance(String word, String pattern) {
            this(word, Pattern.compile(pattern));
        }
    }

    @Test
    void everyBuildTriesTheSameValues() throws IOException {
        List<Source> tests = Sources.read(FixedSeedsTests::isTest);

        assertThat(tests).anyMatch(test -> test.path().endsWith("/ModelRules.java"));
        assertThat(tests.stream().flatMap(FixedSeedsTests::unseeded))
                .as("give each a seed: new Random(Long.getLong(\"inlay.seed\", 1)), or @Property(seed = \"1\")")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "long seed = new Random().nextLong();",
                "var random = new java.util.SplittableRandom();",
                "Stream.generate(Random::new);",
                "ThreadLocalRandom.current().nextInt();",
                "RandomGenerator.getDefault();",
                "Math.random();",
                "Collections.shuffle(all);",
                "new Random(System.currentTimeMillis());",
                "long SEED = Long.getLong(\"inlay.seed\", System.nanoTime());",
                "@Property void holds(@ForAll int seed) {}",
                "@Property(tries = 5) void holds(@ForAll int value) {}",
                "@Example void holds(@ForAll int value) {}"
            })
    void chanceWithoutASeedIsFound(String code) {
        assertThat(unseeded(example(code))).singleElement().asString().startsWith("Example.java:2 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Random(Long.getLong(\"inlay.seed\", 1));",
                "new SecureRandom();",
                "Collections.shuffle(all, random);",
                "long start = System.nanoTime();",
                "@Property(tries = 5, seed = \"1\") void holds(@ForAll int value) {}",
                "@PropertyDefaults(tries = 5) class Laws {}"
            })
    void chanceWithASeedIsAccepted(String code) {
        assertThat(unseeded(example(code))).isEmpty();
    }

    private static Source example(String code) {
        return new Source("Example.java", "import net.jqwik.api.Property;\n" + code);
    }

    private static boolean isTest(String path) {
        return (!path.contains("/src/main/") || path.startsWith("testkit/"))
                // Its examples are meant to be found.
                && !path.endsWith("/FixedSeedsTests.java");
    }

    private static Stream<String> unseeded(Source source) {
        String text = source.text();
        return CHANCES.stream()
                .filter(chance -> text.contains(chance.word()))
                .flatMap(chance -> chance.pattern().matcher(text).results())
                .map(found -> "%s:%d %s"
                        .formatted(
                                source.path(),
                                text.substring(0, found.end()).lines().count(),
                                found.group()));
    }
}
