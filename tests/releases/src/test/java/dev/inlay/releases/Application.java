package dev.inlay.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A program for the newest release, with the dependencies that its project declares. */
enum Application {
    ORDER_SERVICE,
    CLIENT_SERVICE,
    GUIDE_EXAMPLES,
    SHOP_ON_REDIS,
    SHOP_ON_SQL;

    private static final String STARTER = "dev.inlay:inlay-spring-boot-starter";

    /** The folder that contains {@code java}, and perhaps {@code resources}. */
    Path sources() throws IOException {
        return switch (this) {
            case ORDER_SERVICE, CLIENT_SERVICE -> module().folder().resolve("src/main");
            case GUIDE_EXAMPLES -> module().folder().resolve("src/test");
            case SHOP_ON_REDIS, SHOP_ON_SQL -> Release.MODULE.resolve("src/test/shop");
        };
    }

    /** As {@code group:artifact}. */
    List<String> dependencies() throws IOException {
        return switch (this) {
            case ORDER_SERVICE, CLIENT_SERVICE -> declared(false).toList();
            case GUIDE_EXAMPLES ->
                Stream.concat(declared(true), Stream.of("org.junit.platform:junit-platform-console"))
                        .toList();
            case SHOP_ON_REDIS -> List.of(STARTER);
            case SHOP_ON_SQL ->
                List.of(
                        STARTER,
                        "dev.inlay:inlay-component-mysql",
                        "org.springframework.boot:spring-boot-starter-jdbc");
        };
    }

    private Stream<String> declared(boolean includingTests) throws IOException {
        return module().dependencies(includingTests).stream().map(Release.NEWEST.sources()::interpolate);
    }

    private Pom module() throws IOException {
        return Release.NEWEST
                .sources()
                .module(
                        switch (this) {
                            case ORDER_SERVICE -> "inlay-order-service";
                            case CLIENT_SERVICE -> "inlay-client-service";
                            case GUIDE_EXAMPLES -> "inlay-documentation-tests";
                            case SHOP_ON_REDIS, SHOP_ON_SQL ->
                                throw new IllegalStateException(this + " is no module of the release");
                        });
    }

    /**
     * Compiles the application against the release and against the working tree. Returns the folders with the classes, and only one
     * of them if the class files are equal.
     */
    List<Path> builds(Path folder) throws IOException {
        Path released = compile(Release.NEWEST.repository(), folder.resolve("released"));
        Path recompiled = compile(Repository.current(), folder.resolve("recompiled"));
        return Folders.areEqual(released, recompiled) ? List.of(released) : List.of(released, recompiled);
    }

    /** Compiles as Maven does, without the dependencies of the scope {@code runtime}, and returns the folder. */
    Path compile(Repository libraries, Path classes) throws IOException {
        List<Path> classPath = libraries.dependencies(this).stream()
                .filter(dependency -> dependency.scope().equals("compile"))
                .map(Repository.Dependency::jar)
                .toList();
        Files.createDirectories(classes);
        List<String> arguments = new ArrayList<>(
                List.of("-parameters", "-proc:none", "-d", classes.toString(), "-cp", Commands.join(classPath)));
        Folders.files(sources().resolve("java"), ".java").stream()
                .filter(file -> !checksPages(file))
                .forEach(file -> arguments.add(file.toString()));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(exitCode).as(errors.toString(Charset.defaultCharset())).isZero();
        return classes;
    }

    /** The tests of links and code blocks are beside the examples, but no page shows them. */
    private static boolean checksPages(Path source) {
        return source.resolveSibling("").endsWith("dev/inlay/docs")
                && source.toString().endsWith("Tests.java");
    }

    List<Path> classPath(Path classes, Repository libraries) throws IOException {
        return Stream.concat(
                        Stream.of(classes, sources().resolve("resources")),
                        libraries.dependencies(this).stream().map(Repository.Dependency::jar))
                .toList();
    }
}
