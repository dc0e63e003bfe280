package dev.inlay.spring.internal;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.Type;

/** Opens class files for the checks that need bytecode. The result is empty if a file is missing, as in a native image, or unreadable. */
public final class ClassFiles {

    private ClassFiles() {}

    public static Optional<ClassReader> of(Class<?> type) {
        return named(Type.getInternalName(type), type);
    }

    /** @param neighbour a class with the same class loader */
    public static Optional<ClassReader> named(String internalName, Class<?> neighbour) {
        try (InputStream file = neighbour.getResourceAsStream("/" + internalName + ".class")) {
            return file == null ? Optional.empty() : Optional.of(new ClassReader(file));
        } catch (IOException | IllegalArgumentException e) {
            LoggerFactory.getLogger(ClassFiles.class).debug("The class file of {} cannot be read", internalName, e);
            return Optional.empty();
        }
    }
}
