package dev.inlay.internal.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

class YamlTextTests {

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of(
                        "a: ",
                        "b",
                        "\n",
                        "\r\n",
                        "  ",
                        "- ",
                        "'c d'",
                        "\"\\u00e4\"",
                        "|\n  ",
                        ">\n  ",
                        "[e, f]",
                        "{g: h}",
                        " # i",
                        "&j ",
                        "*j",
                        "!!str ",
                        "\n---\n",
                        "Zürich",
                        "😀",
                        "k".repeat(1500))
                .list()
                .ofMaxSize(12)
                .map(parts -> String.join("", parts));
    }

    @Property(seed = "1")
    void eventsErrorsAndTheirPositionsAreThoseOfSnakeYamlsOwnReader(@ForAll("texts") String text) {
        LoaderOptions options = new LoaderOptions();

        assertThat(read(YamlText.events(text, options)))
                .isEqualTo(read(new ParserImpl(new StreamReader(text), options)));
    }

    @Property(seed = "1", tries = 20)
    void aControlCharacterIsRefusedAlsoWhereTheScannerOnlyLooksAhead(@ForAll("positions") int position) {
        for (String control : List.of("\0", "\u0007")) {
            String text = "a: " + "b".repeat(position) + control + "c".repeat(2000);

            assertThat(read(YamlText.events(text, new LoaderOptions()))).last().isEqualTo("ReaderException");
        }
    }

    @Provide
    Arbitrary<Integer> positions() {
        return Arbitraries.integers().between(0, 5000);
    }

    private static List<String> read(Parser parser) {
        List<String> events = new ArrayList<>();
        try {
            while (parser.peekEvent() != null) {
                Event event = parser.getEvent();
                events.add(event + " at " + event.getEndMark().getLine() + ":"
                        + event.getEndMark().getColumn());
            }
        } catch (YAMLException e) {
            events.add(e.getClass().getSimpleName());
        }
        return events;
    }
}
