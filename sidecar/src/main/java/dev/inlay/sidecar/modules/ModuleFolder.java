package dev.inlay.sidecar.modules;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The jars in the folder {@code modules} beside the jar of the sidecar. They are opened when this class is first used. */
final class ModuleFolder {

    static final Path PATH = program().resolveSibling("modules");

    private static final ClassLoader LOADER =
            new URLClassLoader("modules", jars(), ModuleFolder.class.getClassLoader());

    private ModuleFolder() {}

    /** Null if no module has this type. */
    static @Nullable ComponentFactory find(String type) {
        return Stream.concat(
                        services(ComponentFactory.class)
                                .filter(factory -> factory.type().equalsIgnoreCase(type)),
                        services(ComponentFactorySource.class)
                                .map(source -> source.find(type))
                                .filter(Objects::nonNull))
                .findFirst()
                .orElse(null);
    }

    private static <S> Stream<S> services(Class<S> type) {
        return ServiceLoader.load(type, LOADER).stream()
                .filter(provider -> LOADER.equals(provider.type().getClassLoader()))
                .map(ServiceLoader.Provider::get);
    }

    private static Path program() {
        try {
            return Path.of(ModuleFolder.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static URL[] jars() {
        if (!Files.isDirectory(PATH)) {
            return new URL[0];
        }
        try (Stream<Path> files = Files.list(PATH)) {
            List<URL> jars = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                if (file.toString().endsWith(".jar")) {
                    jars.add(file.toUri().toURL());
                }
            }
            return jars.toArray(URL[]::new);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
