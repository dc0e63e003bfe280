package dev.inlay.internal.bytecode;

import dev.inlay.internal.bytecode.MethodCode.Op;
import java.io.IOException;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the types that a class and its superclasses name in certain calls: by a class literal, or by an anonymous class such as a {@code TypeRef}. */
public final class PassedTypes {

    private PassedTypes() {}

    /**
     * Leaves out the classes of the JDK. Reads class files.
     *
     * @param token the generic class whose anonymous subclasses stand for their type argument
     */
    public static Set<Type> of(Class<?> caller, Predicate<MethodRef> isCall, Class<?> token)
            throws IOException, ClassNotFoundException {
        Set<Type> found = new LinkedHashSet<>();
        for (Class<?> each = caller; each != null && !isOfJdk(each.getName()); each = each.getSuperclass()) {
            for (MethodCode method : ClassFiles.methodsOf(each)) {
                for (String name : namesIn(method, isCall, token.descriptorString())) {
                    Class<?> named = Class.forName(name, false, each.getClassLoader());
                    if (named.getSuperclass() == token
                            && named.getGenericSuperclass() instanceof ParameterizedType generic) {
                        found.add(generic.getActualTypeArguments()[0]);
                    } else if (!named.isAnonymousClass()) {
                        found.add(named);
                    }
                }
            }
        }
        return found;
    }

    /** The last one before a call is taken for its argument. */
    private static List<String> namesIn(MethodCode method, Predicate<MethodRef> isCall, String token) {
        List<String> names = new ArrayList<>();
        String literal = null;
        String literalOrAnonymous = null;
        for (Op op : method.ops()) {
            MethodRef callee = op.callee();
            if (op.instruction() instanceof ConstantInstruction.LoadConstantInstruction constant
                    && constant.constantEntry() instanceof ClassEntry entry) {
                literal = entry.asInternalName().replace('/', '.');
                literalOrAnonymous = literal;
            } else if (op.instruction() instanceof NewObjectInstruction created
                    && created.className().asInternalName().matches(".*\\$\\d+")) {
                literalOrAnonymous = created.className().asInternalName().replace('/', '.');
            } else if (callee != null && isCall.test(callee)) {
                String name = callee.descriptor().contains(token) ? literalOrAnonymous : literal;
                if (name != null && !isOfJdk(name)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    private static boolean isOfJdk(String className) {
        return className.replaceFirst("^\\[+L?", "").startsWith("java.") || className.matches("\\[+[A-Z]");
    }
}
