package dev.inlay.internal.component;

import dev.inlay.internal.yaml.YamlLimits;
import dev.inlay.internal.yaml.YamlText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.BaseConstructor;
import org.yaml.snakeyaml.constructor.ConstructorException;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * The YAML of manifests: only values that exist in JSON, parsed as Dapr parses them ({@code 12:30} and
 * {@code 2024-01-01} are text, {@code yes} is true). Limits protect against small documents that expand to large ones.
 */
final class ManifestYaml {

    /** How often a document may refer to lists or maps by aliases. */
    private static final int MAX_ALIASES = 20;

    private static final int MAX_NESTING = 50;

    /** Longer numbers are treated as text, because parsing them takes quadratic time. */
    private static final int MAX_NUMBER_LENGTH = 64;

    /** The maximum length of one document, in characters. */
    static final int MAX_DOCUMENT_SIZE = 3 << 20;

    private ManifestYaml() {}

    /** Returns what reads the documents of the text, one after the other. Not thread-safe. */
    static BaseConstructor documents(String text) {
        LoaderOptions limits = options();
        BaseConstructor documents = new JsonTypesConstructor(limits);
        documents.setAllowDuplicateKeys(false);
        documents.setComposer(YamlText.nodes(text, new JsonTypesResolver(), limits));
        return documents;
    }

    /** The limits of one file, to be checked before it is parsed. */
    static YamlLimits limitsOfFile() {
        return new YamlLimits(options());
    }

    private static LoaderOptions options() {
        LoaderOptions limits = new LoaderOptions();
        limits.setAllowRecursiveKeys(false);
        limits.setMaxAliasesForCollections(MAX_ALIASES);
        limits.setNestingDepthLimit(MAX_NESTING);
        limits.setCodePointLimit(MAX_DOCUMENT_SIZE);
        limits.setTagInspector(tag -> false);
        return limits;
    }

    /** Creates only null, booleans, numbers, text, lists and maps. */
    private static final class JsonTypesConstructor extends SafeConstructor {

        private static final Set<Tag> JSON_TYPES =
                Set.of(Tag.NULL, Tag.BOOL, Tag.INT, Tag.FLOAT, Tag.STR, Tag.SEQ, Tag.MAP);

        JsonTypesConstructor(LoaderOptions limits) {
            super(limits);
            // The entry for the null tag rejects all tags without an entry.
            yamlConstructors.keySet().removeIf(tag -> tag != null && !JSON_TYPES.contains(tag));
        }

        /** A key that is repeated with the same value leaves no doubt, and Dapr accepts it. */
        @Override
        protected void processDuplicateKeys(MappingNode node, boolean forceStringKeys) {
            Set<List<String>> seen = new HashSet<>();
            node.getValue()
                    .removeIf(entry -> entry.getKeyNode() instanceof ScalarNode key
                            && entry.getValueNode() instanceof ScalarNode value
                            && !seen.add(List.of(key.getValue(), value.getValue())));
            super.processDuplicateKeys(node, forceStringKeys);
        }

        @Override
        protected Object constructObject(Node node) {
            if (JSON_TYPES.contains(node.getTag()) && !hasTagOfItsKind(node)) {
                throw new TagMismatchException(node);
            }
            try {
                return super.constructObject(node);
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                // SafeConstructor throws these for scalars that do not match their explicit tag, as `!!int x`.
                throw new TagMismatchException(node);
            }
        }

        private static boolean hasTagOfItsKind(Node node) {
            return switch (node.getNodeId()) {
                case mapping -> node.getTag().equals(Tag.MAP);
                case sequence -> node.getTag().equals(Tag.SEQ);
                default -> !node.getTag().equals(Tag.MAP) && !node.getTag().equals(Tag.SEQ);
            };
        }
    }

    /** A value does not match its explicit tag, as {@code !!map x}. */
    private static final class TagMismatchException extends ConstructorException {
        TagMismatchException(Node node) {
            super(null, (Mark) null, "this does not fit its tag " + node.getTag(), node.getStartMark(), null);
        }
    }

    /**
     * Resolves the types of plain scalars like Dapr's YAML library: without base 60 numbers and timestamps of YAML 1.1.
     */
    private static final class JsonTypesResolver extends Resolver {

        private static final Pattern INTEGER =
                Pattern.compile("[-+]?(0b[01_]+|0o?[0-7_]+|0x[0-9a-fA-F_]+|0|[1-9][0-9_]*)");

        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.BOOL, BOOL, "yYnNtTfFoO", 10);
            addImplicitResolver(Tag.INT, INTEGER, "-+0123456789");
            addImplicitResolver(Tag.FLOAT, FLOAT, "-+0123456789.");
            addImplicitResolver(Tag.MERGE, MERGE, "<", 10);
            addImplicitResolver(Tag.NULL, NULL, "~nN\0", 10);
            addImplicitResolver(Tag.NULL, EMPTY, null, 10);
        }

        @Override
        public Tag resolve(NodeId kind, String value, boolean implicit) {
            if (kind == NodeId.scalar && value != null && value.length() > MAX_NUMBER_LENGTH) {
                return Tag.STR;
            }
            return super.resolve(kind, value, implicit);
        }
    }
}
