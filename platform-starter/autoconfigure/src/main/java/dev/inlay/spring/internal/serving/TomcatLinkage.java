package dev.inlay.spring.internal.serving;

import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.internal.bytecode.MethodRef;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;

/**
 * Checks that classes fit the Tomcat that is present. The JVM links a member only at its first use, which may be in the middle of a call,
 * and it does not notice that a method no longer overrides one.
 */
final class TomcatLinkage {

    private TomcatLinkage() {}

    /** Checks a class and those nested in it. It reads their class files, so it must not run on an event loop. */
    static void check(Class<?> host) throws IOException, ReflectiveOperationException {
        for (Class<?> type : host.getNestMembers()) {
            checkReferences(type);
            checkOverrides(type);
        }
    }

    private static void checkReferences(Class<?> type) throws IOException, ReflectiveOperationException {
        ClassModel file = ClassFiles.parse(type)
                .orElseThrow(() -> new IOException("the class file of " + type.getName() + " cannot be read"));
        for (PoolEntry entry : file.constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                String owner = member.owner().asInternalName().replace('/', '.');
                // A reference to an inherited member names the subclass.
                if (isOfTomcat(owner) || owner.equals(type.getName())) {
                    require(
                            Class.forName(owner, false, type.getClassLoader()),
                            member.name().stringValue(),
                            member.type().stringValue());
                }
            }
        }
    }

    /** In a subclass of Tomcat's classes, only a method that overrides one is public or protected. */
    private static void checkOverrides(Class<?> type) throws NoSuchMethodException {
        Class<?> parent = type.getSuperclass();
        if (parent != null && isOfTomcat(parent.getName())) {
            for (Method method : type.getDeclaredMethods()) {
                if (isExported(method.getModifiers())) {
                    require(parent, method.getName(), MethodRef.of(method).descriptor());
                }
            }
        }
    }

    private static void require(Class<?> owner, String name, String descriptor) throws NoSuchMethodException {
        if (!has(owner, name, descriptor)) {
            throw new NoSuchMethodException(owner.getName() + "." + name + " " + descriptor);
        }
    }

    private static boolean has(Class<?> owner, String name, String descriptor) {
        boolean isOurs = !isOfTomcat(owner.getName());
        if (name.equals("<init>")) {
            for (Constructor<?> constructor : owner.getDeclaredConstructors()) {
                if (MethodRef.of(constructor).descriptor().equals(descriptor)) {
                    return isOurs || isExported(constructor.getModifiers());
                }
            }
            return false;
        } else if (descriptor.startsWith("(")) {
            for (Method method : owner.getDeclaredMethods()) {
                if (method.getName().equals(name)
                        && MethodRef.of(method).descriptor().equals(descriptor)) {
                    return isOurs || isExported(method.getModifiers());
                }
            }
        } else {
            for (Field field : owner.getDeclaredFields()) {
                if (field.getName().equals(name)
                        && field.getType().descriptorString().equals(descriptor)) {
                    return isOurs || isExported(field.getModifiers());
                }
            }
        }
        // A call of getClass on an interface names that interface.
        Class<?> parent = owner.isInterface() ? Object.class : owner.getSuperclass();
        return (parent != null && has(parent, name, descriptor))
                || Arrays.stream(owner.getInterfaces()).anyMatch(each -> has(each, name, descriptor));
    }

    private static boolean isOfTomcat(String className) {
        return className.startsWith("org.apache.");
    }

    private static boolean isExported(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
