package dev.inlay.internal.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Refuses YAML that would take far more memory or time than its length suggests. SnakeYAML counts only the aliases of
 * collections, not what they stand for, and needs some hundred bytes for each node. So this class reads the parser's
 * events before any node exists.
 *
 * <p>One instance checks one file, whose documents share the limits. Not thread-safe.
 */
public final class YamlLimits {

    /** How many characters all aliases together may stand for. */
    private static final long MAX_ALIASED = 4 << 20;

    /** Aliases can lead deeper than the parser allows, and readers of the nodes are recursive. */
    private static final int MAX_ALIASED_DEPTH = 200;

    /** What a node counts besides its text, so that empty ones are not free. */
    private static final int NODE = 8;

    private static final int MAX_DOCUMENT_NODES = 250_000;
    private static final int MAX_FILE_NODES = 1_000_000;

    /** Parsing a number takes quadratic time. Without a tag, SnakeYAML reads longer ones as text. */
    private static final int MAX_NUMBER_LENGTH = 1024;

    /** The size of a collection that has not ended. */
    private static final long OPEN = -1;

    private final LoaderOptions options;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private final Deque<Anchored> open = new ArrayDeque<>();

    /** The size of everything so far, with its aliases written out. */
    private long position;

    private long aliased;
    private int documentNodes;
    private int fileNodes;

    /** A node that aliases may refer to. */
    private static final class Anchored {
        private final long start;
        private long size = OPEN;

        /** The levels below it, with its aliases written out. */
        private int depth;

        Anchored(long start) {
            this.start = start;
        }
    }

    /** @param options those with which the text is loaded afterwards */
    public YamlLimits(LoaderOptions options) {
        this.options = options;
    }

    /**
     * Loads one document within these limits and the default ones of SnakeYAML.
     *
     * @throws YAMLException if it is invalid or exceeds a limit
     */
    public static @Nullable Object load(String text) {
        LoaderOptions options = new LoaderOptions();
        new YamlLimits(options).check(text);
        SafeConstructor constructor = new SafeConstructor(options);
        constructor.setComposer(YamlText.nodes(text, new Resolver(), options));
        return constructor.getSingleData(Object.class);
    }

    /**
     * Checks further documents of the file.
     *
     * @throws YAMLException if they exceed a limit; the message has no text of the file. Syntax errors are left to the
     *     loader, which knows the document that has them
     */
    public void check(String text) {
        try {
            Parser events = YamlText.events(text, options);
            while (events.peekEvent() != null) {
                count(events.getEvent());
                if (open.size() > options.getNestingDepthLimit() + 1) {
                    return; // The loader gets no further.
                }
            }
        } catch (LimitException e) {
            throw e;
        } catch (YAMLException syntax) {
            // The loader fails at the same place.
        }
    }

    private void count(Event event) {
        if (event instanceof DocumentStartEvent) {
            anchors.clear();
            open.clear();
            documentNodes = 0;
        } else if (event instanceof ScalarEvent scalar) {
            checkNumber(scalar);
            Anchored node = begin(scalar.getAnchor());
            position += scalar.getValue().length();
            node.size = position - node.start;
        } else if (event instanceof CollectionStartEvent collection) {
            open.push(begin(collection.getAnchor()));
        } else if (event instanceof CollectionEndEvent) {
            Anchored node = open.pop();
            node.size = position - node.start;
            deepenParent(node);
        } else if (event instanceof AliasEvent alias) {
            expand(anchors.get(alias.getAnchor()));
        }
    }

    private static void checkNumber(ScalarEvent scalar) {
        String tag = scalar.getTag();
        if (scalar.getValue().length() > MAX_NUMBER_LENGTH
                && (Tag.INT.getValue().equals(tag) || Tag.FLOAT.getValue().equals(tag))) {
            throw new LimitException(
                    "a number has more than " + MAX_NUMBER_LENGTH + " digits (expected: fewer, or text in quotes)");
        }
    }

    private Anchored begin(@Nullable String anchor) {
        if (++documentNodes > MAX_DOCUMENT_NODES) {
            throw new LimitException(
                    "a document has more than " + MAX_DOCUMENT_NODES + " keys and values (expected: fewer; split it)");
        } else if (++fileNodes > MAX_FILE_NODES) {
            throw new LimitException(
                    "the file has more than " + MAX_FILE_NODES + " keys and values (expected: fewer; split it)");
        }
        Anchored node = new Anchored(position);
        position += NODE;
        if (anchor != null) {
            anchors.put(anchor, node);
        }
        return node;
    }

    private void expand(@Nullable Anchored target) {
        if (target == null) {
            return; // The loader reports it.
        } else if (target.size == OPEN) {
            throw new LimitException("a recursive alias stands for endless levels (expected: no alias inside of the"
                    + " list or map that it refers to)");
        } else if (open.size() + target.depth > MAX_ALIASED_DEPTH) {
            throw new LimitException("the aliases stand for more than " + MAX_ALIASED_DEPTH
                    + " levels (expected: fewer; write fewer aliases of values that contain aliases)");
        }
        deepenParent(target);
        position += target.size;
        aliased += target.size;
        if (aliased > MAX_ALIASED) {
            throw new LimitException("the aliases stand for more than " + MAX_ALIASED
                    + " characters (expected: less; write fewer aliases, or aliases of shorter values)");
        }
    }

    private void deepenParent(Anchored child) {
        Anchored parent = open.peek();
        if (parent != null) {
            parent.depth = Math.max(parent.depth, child.depth + 1);
        }
    }

    private static final class LimitException extends YAMLException {
        private static final long serialVersionUID = 1;

        LimitException(String message) {
            super(message);
        }
    }
}
