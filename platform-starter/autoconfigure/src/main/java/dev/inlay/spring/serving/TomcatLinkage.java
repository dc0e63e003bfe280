package dev.inlay.spring.serving;

import dev.inlay.spring.internal.ClassFiles;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import org.springframework.asm.ClassReader;
import org.springframework.asm.Type;

/**
 * Checks that classes fit the Tomcat that is present. The JVM links a member only at its first use, which may be in the middle of a call,
 * and it does not notice that a method no longer overrides one.
 */
final class TomcatLinkage {

    /** The tags of references in a constant pool: JVMS 4.4.2. */
    private static final int FIELD = 9;

    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private TomcatLinkage() {}

    /** Checks a class and those nested in it. It reads their class files, so it must not run on an event loop. */
    static void check(Class<?> host) throws IOException, ReflectiveOperationException {
        for (Class<?> type : host.getNestMembers()) {
            checkReferences(type);
            checkOverrides(type);
        }
    }

    private static void checkReferences(Class<?> type) throws IOException, ReflectiveOperationException {
        ClassReader file = ClassFiles.of(type)
                .orElseThrow(() -> new IOException("the class file of " + type.getName() + " cannot be read"));
        char[] buffer = new char[file.getMaxStringLength()];
        for (int index = 1; index < file.getItemCount(); index++) {
            int item = file.getItem(index);
            // The entry after a long or a double is unused.
            int tag = item == 0 ? 0 : file.readByte(item - 1);
            if (tag == FIELD || tag == METHOD || tag == INTERFACE_METHOD) {
                String owner = file.readClass(item, buffer).replace('/', '.');
                int member = file.getItem(file.readUnsignedShort(item + 2));
                // A reference to an inherited member names the subclass.
                if (isOfTomcat(owner) || owner.equals(type.getName())) {
                    require(
                            Class.forName(owner, false, type.getClassLoader()),
                            file.readUTF8(member, buffer),
                            file.readUTF8(member + 2, buffer));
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
                    require(parent, method.getName(), Type.getMethodDescriptor(method));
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
                if (Type.getConstructorDescriptor(constructor).equals(descriptor)) {
                    return isOurs || isExported(constructor.getModifiers());
                }
            }
            return false;
        } else if (descriptor.startsWith("(")) {
            for (Method method : owner.getDeclaredMethods()) {
                if (method.getName().equals(name)
                        && Type.getMethodDescriptor(method).equals(descriptor)) {
                    return isOurs || isExported(method.getModifiers());
                }
            }
        } else {
            for (Field field : owner.getDeclaredFields()) {
                if (field.getName().equals(name)
                        && Type.getDescriptor(field.getType()).equals(descriptor)) {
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
