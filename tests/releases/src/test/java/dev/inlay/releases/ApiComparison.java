package dev.inlay.releases;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AbstractModifier;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javassist.CtClass;
import javassist.CtField;
import javassist.NotFoundException;
import javassist.bytecode.AnnotationDefaultAttribute;
import javassist.bytecode.ClassFile;

/** Finds with japicmp the changes between two class paths that break compiled programs or their sources. */
final class ApiComparison {

    private static final Pattern INTERNAL = Pattern.compile(".*\\.internal\\..*");

    /**
     * @param jars what is compared, as one set of classes, so that they may move from one jar to another
     * @param dependencies where their supertypes are
     */
    record Side(Collection<Path> jars, Collection<Path> dependencies) {

        private List<JApiCmpArchive> archives() {
            return jars.stream()
                    .map(jar -> new JApiCmpArchive(jar.toFile(), "n.a."))
                    .toList();
        }

        private List<String> classPath() {
            return dependencies.stream().map(Path::toString).toList();
        }
    }

    private final SortedSet<String> breaks = new TreeSet<>();

    private ApiComparison() {}

    static boolean isInternal(String className) {
        return INTERNAL.matcher(className).matches();
    }

    /** Returns a line for each break: the type or member, and japicmp's name for the change. */
    static SortedSet<String> breaks(Side before, Side after) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(before.classPath());
        options.setNewClassPath(after.classPath());
        options.setNoAnnotations(true);
        // Supertypes in optional dependencies. One of ours that is missing is reported as removed.
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        ApiComparison comparison = new ApiComparison();
        List<JApiClass> types = new JarArchiveComparator(options).compare(before.archives(), after.archives());
        types.stream()
                .filter(type -> !wasUnreachable(type, types))
                .filter(type -> type.getChangeStatus() != JApiChangeStatus.NEW)
                .filter(type -> !isInternal(type.getFullyQualifiedName()))
                .forEach(comparison::add);
        return comparison.breaks;
    }

    /** A member of a package-private interface is public, but another package can name it only through a public subtype. */
    private static boolean wasUnreachable(JApiClass type, List<JApiClass> all) {
        try {
            CtClass outer = type.getOldClass().isPresent()
                    ? type.getOldClass().orElseThrow().getDeclaringClass()
                    : null;
            if (outer == null || !javassist.Modifier.isPackage(outer.getModifiers())) {
                return false;
            }
            for (CtClass other :
                    all.stream().flatMap(each -> each.getOldClass().stream()).toList()) {
                boolean isVisible = other.getName().startsWith(outer.getPackageName() + ".")
                        && !other.getName().startsWith(outer.getName() + "$")
                        && Modifier.isPublic(other.getModifiers());
                if (isVisible && other.subtypeOf(outer)) {
                    return false;
                }
            }
            return true;
        } catch (NotFoundException unknown) {
            return false;
        }
    }

    private void add(JApiClass type) {
        String name = type.getFullyQualifiedName();
        add(name, type);
        if (type.getChangeStatus() == JApiChangeStatus.REMOVED || isHidden(type)) {
            return;
        }
        add(name, type.getSuperclass());
        type.getInterfaces().forEach(parent -> add(name + " implements " + parent.getFullyQualifiedName(), parent));
        type.getFields().stream()
                .filter(field -> !isNowInherited(type, field))
                .forEach(field -> add(name + "#" + field.getName(), field));
        type.getConstructors().stream()
                .filter(constructor -> !wasHidden(constructor))
                .forEach(constructor -> add(name + "#new", constructor));
        type.getMethods().stream()
                .filter(method -> !isHarmlessAddition(type, method))
                .forEach(method -> {
                    String signature = name + "#" + method.getName() + parameters(method);
                    add(name + "#" + method.getName(), method);
                    add(signature, method.getReturnType());
                    // A default for an abstract method breaks only the lambdas that implemented it.
                    if (!hadOneAbstractMethod(type)) {
                        breaks.remove(signature + " " + JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT);
                    }
                });
    }

    /** An element of an annotation with a default, or a method of the interface that protobuf generates for a message and its builder. */
    private static boolean isHarmlessAddition(JApiClass type, JApiMethod method) {
        if (method.getChangeStatus() != JApiChangeStatus.NEW) {
            return false;
        }
        ClassFile file = type.getNewClass().orElseThrow().getClassFile2();
        return (List.of(file.getInterfaces()).contains("com.google.protobuf.MessageOrBuilder") && file.isInterface())
                || method.getNewMethod().orElseThrow().getMethodInfo2().getAttribute(AnnotationDefaultAttribute.tag)
                        != null;
    }

    private static boolean hadOneAbstractMethod(JApiClass type) {
        return type.getMethods().stream()
                        .filter(method -> method.getAbstractModifier()
                                .getOldModifier()
                                .equals(Optional.of(AbstractModifier.ABSTRACT)))
                        .count()
                == 1;
    }

    /** japicmp looks for a removed constant in superclasses, but the JVM and javac also look in interfaces. */
    private static boolean isNowInherited(JApiClass type, JApiField field) {
        if (field.getChangeStatus() != JApiChangeStatus.REMOVED) {
            return false;
        }
        CtField before = field.getOldFieldOptional().orElseThrow();
        return Modifier.isStatic(before.getModifiers())
                && Modifier.isFinal(before.getModifiers())
                && Arrays.stream(type.getNewClass().orElseThrow().getFields())
                        .anyMatch(after -> after.getName().equals(before.getName())
                                && after.getSignature().equals(before.getSignature())
                                && Modifier.isPublic(after.getModifiers())
                                && Modifier.isStatic(after.getModifiers()));
    }

    private static boolean isHidden(JApiClass type) {
        return isHidden(type.getAccessModifier().getNewModifier());
    }

    /** japicmp applies its access level to methods and fields, but reports every constructor that is not private. */
    private static boolean wasHidden(JApiConstructor constructor) {
        return isHidden(constructor.getAccessModifier().getOldModifier());
    }

    private static boolean isHidden(Optional<AccessModifier> access) {
        return access.filter(level -> level.getLevel() < AccessModifier.PROTECTED.getLevel())
                .isPresent();
    }

    private void add(String name, JApiBehavior behavior) {
        String signature = name + parameters(behavior);
        add(signature, (JApiCompatibility) behavior);
        behavior.getParameters().forEach(parameter -> add(signature, parameter));
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .collect(Collectors.joining(",", "(", ")"));
    }

    private void add(String name, JApiCompatibility element) {
        for (JApiCompatibilityChange change : element.getCompatibilityChanges()) {
            if (!change.isBinaryCompatible() || !change.isSourceCompatible()) {
                breaks.add(name + " " + change.getType());
            }
        }
    }
}
