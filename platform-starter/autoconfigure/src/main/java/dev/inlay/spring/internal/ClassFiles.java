package dev.inlay.spring.internal;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Type;

/** Opens class files for the checks that need bytecode. The result is empty if a file is missing, as in a native image, or unreadable. */
public final class ClassFiles {

    private ClassFiles() {}

    public static Optional<ClassReader> of(Class<?> type) {
        return read(type, Function.identity());
    }

    /** Also empty if ASM fails in the function, because it parses the bytecode only while it is visited. */
    public static <T> Optional<T> read(Class<?> type, Function<ClassReader, T> reading) {
        return read(Type.getInternalName(type), type, reading);
    }

    /** Visits as much of the class as can be read. */
    public static void visit(Class<?> type, ClassVisitor visitor) {
        visit(Type.getInternalName(type), type, visitor);
    }

    /** @param neighbour a class with the same class loader */
    public static void visit(String internalName, Class<?> neighbour, ClassVisitor visitor) {
        read(internalName, neighbour, file -> {
            file.accept(visitor, ClassReader.SKIP_FRAMES);
            return visitor;
        });
    }

    private static <T> Optional<T> read(String internalName, Class<?> neighbour, Function<ClassReader, T> reading) {
        try (InputStream file = neighbour.getResourceAsStream("/" + internalName + ".class")) {
            return file == null ? Optional.empty() : Optional.of(reading.apply(new ClassReader(file)));
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            LoggerFactory.getLogger(ClassFiles.class).debug("The class file of {} cannot be read", internalName, e);
            return Optional.empty();
        }
    }
}
