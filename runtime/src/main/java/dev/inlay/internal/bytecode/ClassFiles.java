package dev.inlay.internal.bytecode;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.slf4j.LoggerFactory;

/**
 * Finds and parses class files. The JDK's parser knows each version that its JVM can load. A class may have no file, as in a native image, and
 * then has no methods here.
 */
public final class ClassFiles {

    private ClassFiles() {}

    /**
     * The model is parsed on demand, so its methods may fail as this one does.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    public static Optional<ClassModel> parse(Class<?> type) throws IOException {
        return parse(internalName(type), type);
    }

    /**
     * The methods that are not abstract, in the order of the file.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    public static List<MethodCode> methodsOf(Class<?> type) throws IOException {
        return methodsOf(internalName(type), type);
    }

    /** For a check that can do without: none if the file is unreadable or malformed. */
    public static List<MethodCode> methodsIfReadable(Class<?> type) {
        return methodsIfReadable(internalName(type), type);
    }

    /** @param neighbour a class with the same class loader */
    public static List<MethodCode> methodsIfReadable(String internalName, Class<?> neighbour) {
        try {
            return methodsOf(internalName, neighbour);
        } catch (IOException | IllegalArgumentException e) {
            LoggerFactory.getLogger(ClassFiles.class).debug("The class file of {} cannot be read", internalName, e);
            return List.of();
        }
    }

    /**
     * The texts of the constant pool: strings, and the names and signatures of all that the class refers to.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    public static List<String> constantsOf(Class<?> type) throws IOException {
        return parse(type).stream()
                .flatMap(model -> StreamSupport.stream(model.constantPool().spliterator(), false))
                .filter(Utf8Entry.class::isInstance)
                .map(entry -> ((Utf8Entry) entry).stringValue())
                .toList();
    }

    /** Such as {@code java/util/Map$Entry}. */
    public static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }

    private static List<MethodCode> methodsOf(String internalName, Class<?> neighbour) throws IOException {
        List<MethodCode> methods = new ArrayList<>();
        for (MethodModel method :
                parse(internalName, neighbour).map(ClassModel::methods).orElse(List.of())) {
            if (!method.flags().has(AccessFlag.ABSTRACT)) {
                methods.add(new MethodCode(internalName, method));
            }
        }
        return methods;
    }

    private static Optional<ClassModel> parse(String internalName, Class<?> neighbour) throws IOException {
        try (InputStream file = neighbour.getResourceAsStream("/" + internalName + ".class")) {
            return file == null ? Optional.empty() : Optional.of(ClassFile.of().parse(file.readAllBytes()));
        }
    }
}
