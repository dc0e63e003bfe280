package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.workflow.Activities;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** The activity beans of a test slice. The slice may lack such a bean or its dependencies, so only a call creates the bean. */
record SliceActivities(ConfigurableListableBeanFactory beans) {

    /** Includes the interfaces whose beans the slice has left out. */
    static List<Class<?>> neededBy(List<Class<?>> workflows) {
        return workflows.stream()
                .flatMap(WorkflowClassCheck::activitiesOf)
                .filter(type -> type.getAnnotation(Activities.class).appId().isEmpty())
                .toList();
    }

    boolean hasCreated(Class<?> declaration) {
        return Stream.of(namesOf(declaration)).anyMatch(beans::containsSingleton);
    }

    Class<?> classOf(Class<?> declaration) {
        String[] names = namesOf(declaration);
        Class<?> type = names.length == 1 ? beans.getType(names[0], false) : null;
        return type == null ? declaration : ClassUtils.getUserClass(type);
    }

    private String[] namesOf(Class<?> declaration) {
        return beans.getBeanNamesForType(declaration, true, false);
    }

    Object create(Class<?> declaration) {
        try {
            return beans.getBean(declaration);
        } catch (BeansException e) {
            throw new IllegalStateException(
                    "the test slice cannot create the activities " + declaration.getSimpleName() + ": "
                            + ErrorMessages.of(ErrorMessages.rootCause(e))
                            + " (cure: add the missing bean with @Import or @MockitoBean)",
                    e);
        }
    }
}
