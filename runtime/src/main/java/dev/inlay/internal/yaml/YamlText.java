package dev.inlay.internal.yaml;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Text for SnakeYAML's parser, which reads it in linear time. SnakeYAML's own reader copies all that the scanner has looked ahead
 * at for each further 1,024 characters, so a word of 3 MiB would take many seconds. This reader looks ahead in the whole text, and
 * leaves positions and the check for special characters to its superclass.
 */
public final class YamlText extends StreamReader {

    private final int[] codePoints;

    private YamlText(String text) {
        super(text);
        codePoints = text.codePoints().toArray();
    }

    static Parser events(String text, LoaderOptions options) {
        return new ParserImpl(new YamlText(text), options);
    }

    /** Returns the nodes of the documents, for a constructor of SnakeYAML. */
    public static Composer nodes(String text, Resolver resolver, LoaderOptions options) {
        return new Composer(events(text, options), resolver, options);
    }

    @Override
    public int peek(int ahead) {
        int index = getIndex() + ahead;
        // The scanner takes 0 for the end of the text.
        return index < codePoints.length ? codePoints[index] : 0;
    }

    @Override
    public String prefix(int length) {
        return new String(codePoints, getIndex(), Math.min(length, codePoints.length - getIndex()));
    }

    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        forward(length);
        return prefix;
    }
}
