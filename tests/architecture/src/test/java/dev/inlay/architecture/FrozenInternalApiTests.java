package dev.inlay.architecture;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import dev.inlay.architecture.Sources.Source;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;

/**
 * What has {@code @InternalApi} must keep linking for good, so nothing more gets it. This reads the sources, because no class path has
 * the starters for both generations of Spring Boot.
 */
class FrozenInternalApiTests {

    private static final Path FROZEN = Path.of("src", "test", "resources", "internal-api.txt");

    private static final Source EXAMPLE = new Source("example/src/main/java/a/Plumbing.java", """
        package a;

        /** Not this @InternalApi. */
        @InternalApi
        public class Plumbing {
            @InternalApi public int count;
            @InternalApi public Plumbing() {}
            public void run() {}
            @Deprecated @dev.inlay.annotation.InternalApi public void run(@Nullable String name, List<String> all) {}
            public interface Part { @InternalApi enum Kind {} }
        }
        """);

    @Test
    void noTypeOrMemberGetsOrLosesInternalApi() throws IOException {
        List<String> frozen = Files.readAllLines(FROZEN).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();

        check(Sources.read(path -> path.contains("/src/main/java/")), Set.copyOf(frozen));
    }

    @Test
    void aNewMarkIsRefusedOnEveryKindOfDeclaration() {
        assertThatThrownBy(() -> check(List.of(EXAMPLE), Set.of()))
                .hasMessageContainingAll("package-private", "a package named internal")
                .hasMessageContaining("[\"example a.Plumbing\",")
                .hasMessageContainingAll(
                        "example a.Plumbing.count",
                        "example a.Plumbing.<init>()",
                        "example a.Plumbing.run(String, List)",
                        "example a.Plumbing.Part.Kind")
                .hasMessageNotContaining("run()");
    }

    @Test
    void aMarkThatIsGoneIsRefused() throws IOException {
        Set<String> frozen = new TreeSet<>(marked(List.of(EXAMPLE)));
        frozen.add("example a.Gone");

        assertThatThrownBy(() -> check(List.of(EXAMPLE), frozen)).hasMessageContaining("[\"example a.Gone\"]");
    }

    private static void check(List<Source> sources, Set<String> frozen) throws IOException {
        Set<String> marked = marked(sources);

        assertThat(marked.stream().filter(name -> !frozen.contains(name)))
                .as("@InternalApi is closed, because what has it can never change: make these package-private, or move"
                        + " them to a package named internal")
                .isEmpty();
        assertThat(frozen.stream().filter(name -> !marked.contains(name)))
                .as("these were released with @InternalApi: they must keep linking, and without the mark they are API")
                .isEmpty();
    }

    private static Set<String> marked(List<Source> sources) throws IOException {
        List<JavaFileObject> files = sources.stream()
                .filter(source -> source.text().contains("InternalApi"))
                .map(FrozenInternalApiTests::asFile)
                .toList();
        JavacTask parser = (JavacTask)
                ToolProvider.getSystemJavaCompiler().getTask(null, null, null, List.of("-proc:none"), null, files);
        Set<String> marked = new TreeSet<>();
        for (CompilationUnitTree unit : parser.parse()) {
            String path = unit.getSourceFile().getName();
            String module = path.substring(0, path.indexOf("/src/"));
            new TreePathScanner<Void, Void>() {
                @Override
                public Void visitAnnotation(AnnotationTree annotation, Void unused) {
                    if (annotation.getAnnotationType().toString().matches("(.*\\.)?InternalApi")) {
                        marked.add(module + " " + name(getCurrentPath()));
                    }
                    return null;
                }
            }.scan(unit, null);
        }
        return marked;
    }

    private static JavaFileObject asFile(Source source) {
        return new SimpleJavaFileObject(URI.create(source.path()), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoresEncodingErrors) {
                return source.text();
            }
        };
    }

    private static String name(TreePath path) {
        List<String> parts = new ArrayList<>();
        for (Tree enclosing : path) {
            if (enclosing instanceof CompilationUnitTree unit) {
                parts.add(0, String.valueOf(unit.getPackageName()));
            } else if (enclosing instanceof ClassTree type) {
                parts.add(0, type.getSimpleName().toString());
            } else if (enclosing instanceof VariableTree field) {
                parts.add(0, field.getName().toString());
            } else if (enclosing instanceof MethodTree method) {
                parts.add(0, method.getName() + parameters(method));
            }
        }
        return String.join(".", parts);
    }

    /** Without type arguments, which can change while the method keeps linking. */
    private static String parameters(MethodTree method) {
        return method.getParameters().stream()
                .map(parameter -> parameter.getType().toString().replaceAll("<.*>|@\\w+ ", ""))
                .collect(joining(", ", "(", ")"));
    }
}
