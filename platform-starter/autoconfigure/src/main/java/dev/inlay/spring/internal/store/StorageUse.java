package dev.inlay.spring.internal.store;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.bytecode.ClassFiles;
import dev.inlay.spring.internal.workflow.WorkflowType;
import dev.inlay.state.StateClient;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.CannotLoadBeanClassException;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;

/**
 * What the application stores through Inlay, as far as the class files of its beans show it. No bean is created for that.
 *
 * @param eventConstants the constants of the classes that publish or subscribe, among which are the names of most topics
 */
public record StorageUse(Set<Kind> kinds, Set<String> eventConstants) {

    private static final List<String> LIBRARIES =
            List.of("java.", "jakarta.", "org.springframework.", "io.micrometer.");

    public enum Kind {
        STATE("dev/inlay/state/", "dev/inlay/spring/data/"),
        /** Jobs, actors and workflows. */
        BACKGROUND("dev/inlay/job/", "dev/inlay/actor/", "dev/inlay/workflow/"),
        EVENTS("dev/inlay/pubsub/", "io/dapr/Topic", "dapr/subscribe"),
        LOCKS("dev/inlay/lock/"),
        /** Something of the above, perhaps. */
        UNKNOWN("dev/inlay/InlayRuntime;", "dev/inlay/spring/outbox/");

        @SuppressWarnings("ImmutableEnumChecker") // List.of
        private final List<String> types;

        Kind(String... types) {
            this.types = List.of(types);
        }

        private boolean isIn(String constant) {
            return types.stream().anyMatch(constant::contains);
        }
    }

    /** @param shown what the properties and manifests show */
    static StorageUse of(ApplicationContext beans, Set<Kind> shown) {
        StorageUse use = new StorageUse(new HashSet<>(shown), new HashSet<>());
        if (NativeDetector.inNativeImage()) {
            use.kinds.add(Kind.UNKNOWN);
        }
        BeanFactory factory = beans.getAutowireCapableBeanFactory();
        List<String> own = AutoConfigurationPackages.has(factory) ? AutoConfigurationPackages.get(factory) : List.of();
        Set<Class<?>> seen = new HashSet<>();
        Predicate<Class<?>> isDue = type -> !isOfLibrary(type, own) && seen.add(type);
        for (String name : beans.getBeanDefinitionNames()) {
            try {
                Class<?> type = beans.getType(name, false);
                if (type == ActorClass.class || type == WorkflowType.class) {
                    use.kinds.add(Kind.BACKGROUND);
                } else if (type != null && !isOfInlay(name, type)) {
                    use.read(ClassUtils.getUserClass(type), isDue);
                }
            } catch (LinkageError | CannotLoadBeanClassException optionalLibrary) {
                // A bean that is never created may refer to classes that are missing.
            } catch (IOException | IllegalArgumentException unreadable) {
                use.kinds.add(Kind.UNKNOWN);
            }
        }
        List.copyOf(use.eventConstants).stream()
                .filter(constant -> constant.startsWith("${"))
                .map(beans.getEnvironment()::resolvePlaceholders)
                .forEach(use.eventConstants::add);
        return use;
    }

    /** The package does not tell, because the samples are in it, too. */
    private static boolean isOfInlay(String bean, Class<?> type) {
        return type.getName().startsWith("dev.inlay.")
                && (bean.startsWith("inlay")
                        || bean.contains("AutoConfiguration")
                        || Stream.of(StateClient.class, InlayRuntime.class, StorageUse.class)
                                .anyMatch(own -> own.getProtectionDomain().equals(type.getProtectionDomain())));
    }

    /** Spring's own samples are in its package. */
    private static boolean isOfLibrary(Class<?> type, List<String> ownPackages) {
        return LIBRARIES.stream().anyMatch(type.getName()::startsWith)
                && ownPackages.stream().noneMatch(own -> type.getName().startsWith(own + "."));
    }

    private void read(Class<?> type, Predicate<Class<?>> isDue) throws IOException {
        if (!isDue.test(type)) {
            return;
        }
        List<String> constants = ClassFiles.constantsOf(type);
        List<String> ofInlay = constants.stream()
                .filter(each -> each.contains("dev/inlay/") || each.contains("dapr/"))
                .toList();
        Stream.of(Kind.values())
                .filter(kind -> ofInlay.stream().anyMatch(kind::isIn))
                .forEach(kinds::add);
        if (ofInlay.stream().anyMatch(Kind.EVENTS::isIn)) {
            eventConstants.addAll(constants);
        }
        for (Class<?> implemented : type.getInterfaces()) {
            read(implemented, isDue);
        }
        if (type.getSuperclass() != null) {
            read(type.getSuperclass(), isDue);
        }
    }

    boolean storesNothing() {
        return kinds.isEmpty();
    }

    /** Whether a class certainly has code for this. */
    public boolean has(Kind kind) {
        return kinds.contains(kind);
    }

    /** Whether the application may need a store for state, jobs, actors or workflows. */
    boolean mayNeedStateStore() {
        return has(Kind.STATE) || has(Kind.BACKGROUND) || has(Kind.UNKNOWN);
    }
}
