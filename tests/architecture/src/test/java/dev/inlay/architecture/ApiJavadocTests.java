package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.ThrowsTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import dev.inlay.architecture.Sources.Source;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * The API for applications has complete Javadoc. The sources are only parsed, which is fast and needs none of their optional
 * dependencies. The profile {@code javadoc} checks links and markup.
 */
class ApiJavadocTests {

    private static final Pattern API_PACKAGES = Pattern.compile("(api|platform-starter/\\w+)/src/main/java/dev/inlay/"
            + "(actor|binding|configuration|conversation|crypto|invoke|job|lock|pubsub|secret|state|test|workflow"
            + "|spring/(configuration|data|invoke|outbox|test))/\\w+\\.java");

    /** The types in those packages that are for the authors of components. */
    private static final Pattern SPI = Pattern.compile(".*/(BindingComponent|BindingEvent|InputBinding|OutputBinding"
            + "|ConfigurationStore|CryptoProvider|UnusableKeyException|LockStore|UnlockStatus|SecretStore"
            + "|BrokerMessage|EventHandler|MessageBroker|PublishRequest|SubscribeRequest"
            + "|StateStore|StateValue|StateQueryResult|Store[A-Za-z]+|ExpectedValue|UnexpectedValueException)\\.java");

    @Test
    void everyTypeMemberParameterAndResultIsDocumented() throws IOException {
        List<Source> api = Sources.read(path ->
                API_PACKAGES.matcher(path).matches() && !SPI.matcher(path).matches());

        assertThat(api).anyMatch(source -> source.path().endsWith("/StateClient.java"));
        assertThat(api).anyMatch(source -> source.path().endsWith("/InlayTest.java"));
        assertThat(gaps(api)).as("missing Javadoc").isEmpty();
    }

    @Test
    void everyOtherTypeAndMemberOfTheApiModuleIsDescribed() throws IOException {
        List<Source> api = Sources.read(path -> path.startsWith("api/src/main/") && !path.contains("/internal/"));

        assertThat(api).anyMatch(source -> source.path().endsWith("/StateStore.java"));
        assertThat(gaps(api)).noneMatch(gap -> gap.endsWith(": description"));
    }

    @Test
    void eachKindOfGapIsFound() throws IOException {
        String text = """
                /** A client. */
                public interface Client<T> {
                    /** Reads. */
                    <R> R read(String key) throws IOException;
                    /** {@return the name} */
                    String name();
                    /** @param key the key */
                    void delete(String key);
                    /** An entry. */
                    record Entry(String key) {}
                    enum Mode { FAST }
                }
                """;

        assertThat(gaps(List.of(new Source("Client.java", text))))
                .containsExactlyInAnyOrder(
                        "Client: @param T",
                        "Client.read: @param R",
                        "Client.read: @param key",
                        "Client.read: @return",
                        "Client.read: @throws IOException",
                        "Client.delete: description",
                        "Client.Entry: @param key",
                        "Client.Mode: description",
                        "Client.Mode.FAST: description");
    }

    private static List<String> gaps(List<Source> sources) throws IOException {
        List<JavaFileObject> files = sources.stream()
                .filter(source -> source.text().contains("\npublic "))
                .map(ApiJavadocTests::file)
                .toList();
        JavacTask task = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, null, List.of("-proc:none"), null, files);
        Gaps gaps = new Gaps(DocTrees.instance(task), new ArrayList<>());
        for (CompilationUnitTree unit : task.parse()) {
            unit.getTypeDecls().forEach(type -> gaps.check(new TreePath(new TreePath(unit), type), ""));
        }
        return gaps.found();
    }

    private static JavaFileObject file(Source source) {
        return new SimpleJavaFileObject(URI.create("source:///" + source.path()), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return source.text();
            }
        };
    }

    private record Gaps(DocTrees trees, List<String> found) {

        void check(TreePath path, String prefix) {
            Tree tree = path.getLeaf();
            if (tree instanceof ClassTree type && isApi(type.getModifiers(), path)) {
                String name = prefix + type.getSimpleName();
                List<String> needed = new ArrayList<>();
                type.getTypeParameters().forEach(each -> needed.add("@param " + each.getName()));
                components(type).forEach(each -> needed.add("@param " + each.getName()));
                require(path, name, needed);
                type.getMembers().forEach(member -> check(new TreePath(path, member), name + "."));
            } else if (tree instanceof MethodTree method && isApi(method.getModifiers(), path)) {
                require(path, prefix + method.getName(), tagsFor(method));
            } else if (tree instanceof VariableTree field && isApi(field.getModifiers(), path)) {
                require(path, prefix + field.getName(), List.of());
            }
        }

        /** The parser turns the components of a record into its only instance fields. */
        private static Stream<VariableTree> components(ClassTree type) {
            return type.getMembers().stream()
                    .filter(member -> type.getKind() == Tree.Kind.RECORD && member instanceof VariableTree)
                    .map(VariableTree.class::cast)
                    .filter(field -> !field.getModifiers().getFlags().contains(Modifier.STATIC));
        }

        private static List<String> tagsFor(MethodTree method) {
            List<String> tags = new ArrayList<>();
            method.getTypeParameters().forEach(each -> tags.add("@param " + each.getName()));
            method.getParameters().forEach(each -> tags.add("@param " + each.getName()));
            method.getThrows().forEach(each -> tags.add("@throws " + each));
            Tree result = method.getReturnType();
            if (result != null && !result.toString().equals("void")) {
                tags.add("@return");
            }
            return tags;
        }

        /** A method with {@code @Override} inherits its Javadoc. */
        private static boolean isApi(ModifiersTree modifiers, TreePath path) {
            Set<Modifier> flags = modifiers.getFlags();
            Tree.Kind owner = path.getParentPath().getLeaf().getKind();
            boolean isVisible = owner == Tree.Kind.INTERFACE || owner == Tree.Kind.ANNOTATION_TYPE
                    ? !flags.contains(Modifier.PRIVATE)
                    : flags.contains(Modifier.PUBLIC) || flags.contains(Modifier.PROTECTED);
            return isVisible
                    && modifiers.getAnnotations().stream()
                            .map(annotation -> annotation.getAnnotationType().toString())
                            .noneMatch("Override"::equals);
        }

        private void require(TreePath path, String name, List<String> tags) {
            List<String> missing = new ArrayList<>(tags);
            DocCommentTree comment = trees.getDocCommentTree(path);
            if (comment == null || comment.getFullBody().isEmpty()) {
                missing.add("description");
            }
            if (comment != null) {
                // The body counts, because it can have {@return}.
                Stream.concat(comment.getFullBody().stream(), comment.getBlockTags().stream())
                        .forEach(tag -> missing.remove(nameOf(tag)));
            }
            missing.forEach(gap -> found.add(name + ": " + gap));
        }

        private static String nameOf(DocTree tag) {
            if (tag instanceof ParamTree param && !param.getDescription().isEmpty()) {
                return "@param " + param.getName();
            } else if (tag instanceof ThrowsTree thrown) {
                return "@throws " + thrown.getExceptionName();
            }
            return tag.getKind() == DocTree.Kind.RETURN ? "@return" : "";
        }
    }
}
