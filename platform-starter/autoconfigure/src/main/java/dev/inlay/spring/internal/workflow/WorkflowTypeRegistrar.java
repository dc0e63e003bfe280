package dev.inlay.spring.internal.workflow;

import dev.inlay.spring.internal.AnnotatedTypes;
import dev.inlay.spring.internal.TestSlices;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Workflow;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;

/** Detects the classes with {@link Workflow} and {@link Activities}. The latter become beans, unless they are. */
final class WorkflowTypeRegistrar implements ImportBeanDefinitionRegistrar {

    private final AnnotatedTypes types;
    private final boolean isSlice;

    WorkflowTypeRegistrar(BeanFactory beans, Environment environment, ResourceLoader resourceLoader) {
        this.types = new AnnotatedTypes(beans, environment, resourceLoader);
        this.isSlice = TestSlices.isSlice(environment);
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        for (Class<?> type : types.findAny(List.of(Workflow.class, Activities.class), AnnotationMetadata::isConcrete)) {
            String[] beans = ((ListableBeanFactory) registry).getBeanNamesForType(type, true, false);
            if (type.isAnnotationPresent(Workflow.class)) {
                checkIsNoBean(type, beans);
                RootBeanDefinition definition = new RootBeanDefinition(WorkflowType.class);
                // By name: code that ahead-of-time processing generates cannot refer to a class that is not public.
                definition.getConstructorArgumentValues().addIndexedArgumentValue(0, type.getName());
                registry.registerBeanDefinition(type.getName() + ".workflowType", definition);
            } else if (beans.length == 0) {
                RootBeanDefinition definition = new RootBeanDefinition(type);
                if (isSlice) {
                    definition.setLazyInit(true);
                }
                registry.registerBeanDefinition(type.getName(), definition);
            }
        }
    }

    private static void checkIsNoBean(Class<?> type, String[] beans) {
        if (beans.length > 0) {
            throw new InvalidWorkflowException(
                    type,
                    "it is also the bean '" + beans[0]
                            + "' (expected: no @Component or @Service; each run has an object of its own, and WorkflowClient starts it)");
        }
    }
}
