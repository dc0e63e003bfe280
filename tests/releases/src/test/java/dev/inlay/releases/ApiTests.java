package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.inlay.releases.ApiComparison.Side;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All public and protected members of a release are still there, except in {@code internal} packages. */
class ApiTests {

    /** The starters for the two generations have classes with the same names. */
    private static final Predicate<String> FOR_BOOT_4 = library -> library.contains("boot4");

    @ParameterizedTest
    @MethodSource("dev.inlay.releases.Release#all")
    void programsOfAReleaseCompileAndLink(Release release) throws IOException {
        SortedSet<String> breaks = new TreeSet<>();
        for (Predicate<String> libraries : List.of(FOR_BOOT_4.negate(), FOR_BOOT_4)) {
            Side before = side(release.repository(), libraries);
            Side after = side(Repository.current(), libraries);
            // A supertype may be in a library that has become optional, which DependencyTests reports.
            before.dependencies().stream()
                    .filter(jar -> !jar.getFileName().toString().startsWith("inlay-"))
                    .forEach(after.dependencies()::add);
            breaks.addAll(ApiComparison.breaks(before, after));
        }

        KnownBreaks.check(
                release, "api", breaks, "Restore each member, mark it @Deprecated, and let it call its replacement.");
    }

    private static Side side(Repository repository, Predicate<String> selected) throws IOException {
        List<Path> jars = new ArrayList<>();
        Set<Path> dependencies = new LinkedHashSet<>();
        for (String library : repository.libraries().stream().filter(selected).toList()) {
            jars.add(repository.jar(library));
            dependencies.addAll(repository.classPath(library));
        }
        return new Side(jars, dependencies);
    }

    @Test
    void binaryAndSourceBreaksAreFound(@TempDir Path folder) throws IOException {
        Side before = jar(
                folder.resolve("before"),
                """
                package shop;
                public interface Api {
                    void removed();
                    java.util.List<String> retyped();
                    void getsADefault();
                    interface Lambda { void run(); }
                    @interface Mark {}
                }
                """,
                "package shop.internal; public class Plumbing { public void removed() {} }");
        Side after = jar(folder.resolve("after"), """
                package shop;
                public interface Api {
                    java.util.List<Integer> retyped();
                    default void getsADefault() {}
                    void added();
                    default void addedWithADefault() {}
                    interface Lambda { default void run() {} }
                    @interface Mark { int optional() default 1; int required(); }
                }
                """, "package shop.internal; public class Plumbing {}");

        assertThat(ApiComparison.breaks(before, after))
                .containsExactly(
                        "shop.Api#added() METHOD_ADDED_TO_INTERFACE",
                        "shop.Api#removed() METHOD_REMOVED",
                        "shop.Api#retyped() METHOD_RETURN_TYPE_GENERICS_CHANGED",
                        "shop.Api$Lambda#run() METHOD_ABSTRACT_NOW_DEFAULT",
                        "shop.Api$Mark#required() METHOD_ABSTRACT_ADDED_TO_CLASS");
    }

    @Test
    void aNestedTypeOfAHiddenInterfaceCountsOnlyIfAPublicTypeInheritsIt(@TempDir Path folder) throws IOException {
        String plumbing = "package shop.internal; public class Plumbing {}";
        Side before = jar(folder.resolve("before"), """
                package shop;
                public class Api implements Inherited {}
                interface Inherited { class Named {} }
                interface Hidden { class Unnamed implements Hidden {} }
                """, plumbing);
        Side after = jar(
                folder.resolve("after"),
                "package shop; public class Api implements Inherited {} interface Inherited {}",
                plumbing);

        assertThat(ApiComparison.breaks(before, after)).containsExactly("shop.Inherited$Named CLASS_REMOVED");
    }

    @Test
    void onlyMembersThatOtherPackagesCanUseAreCompared(@TempDir Path folder) throws IOException {
        String plumbing = "package shop.internal; public class Plumbing {}";
        Side before = jar(folder.resolve("before"), """
                package shop;
                public class Api {
                    public Api() {}
                    public Api(int open) {}
                    protected Api(long forSubclasses) {}
                    Api(String hidden) {}
                    protected int forSubclasses;
                    int hidden;
                    protected void forSubclasses() {}
                    void hidden() {}
                }
                """, plumbing);
        Side after = jar(folder.resolve("after"), "package shop; public class Api {}", plumbing);

        assertThat(ApiComparison.breaks(before, after))
                .containsExactly(
                        "shop.Api#forSubclasses FIELD_REMOVED",
                        "shop.Api#forSubclasses() METHOD_REMOVED",
                        "shop.Api#new(int) CONSTRUCTOR_REMOVED",
                        "shop.Api#new(long) CONSTRUCTOR_REMOVED");
    }

    private static Side jar(Path folder, String api, String plumbing) throws IOException {
        Files.writeString(Files.createDirectory(folder).resolve("Api.java"), api);
        Files.writeString(folder.resolve("Plumbing.java"), plumbing);
        Path classes = folder.resolve("classes");
        Application.compile(folder, List.of(), classes);
        Path jar = folder.resolve("api.jar");
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), "."))
                .isZero();
        return new Side(List.of(jar), List.of(jar));
    }

    @Test
    void aCloneWithoutTheReleaseIsToldTheCure() {
        assertThatIllegalStateException()
                .isThrownBy(new Release("f".repeat(40))::sources)
                .withMessageContaining("git fetch --unshallow");
    }
}
