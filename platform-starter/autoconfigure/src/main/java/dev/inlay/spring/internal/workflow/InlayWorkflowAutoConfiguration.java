package dev.inlay.spring.internal.workflow;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.support.DetachedThreads;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.ReplayMode;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.spring.internal.VirtualThreads;
import dev.inlay.spring.internal.call.SpringAnnotations;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.workflow.WorkflowClient;
import java.util.concurrent.Executors;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** {@link AutoConfiguration Auto-configuration} for workflows. An application that has none creates only the {@link WorkflowRegistration}. */
@AutoConfiguration(after = InlayAutoConfiguration.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@Import(WorkflowTypeRegistrar.class)
public class InlayWorkflowAutoConfiguration {

    @Bean
    @Lazy(false)
    WorkflowRegistration inlayWorkflowRegistration(
            ObjectProvider<WorkflowType> types, ConfigurableListableBeanFactory beans, Environment environment) {
        return new WorkflowRegistration(
                types.stream().<Class<?>>map(WorkflowType::type).toList(), beans, environment);
    }

    @Bean
    @Lazy
    BeanWorkflows inlayBeanWorkflows(
            InlayRuntime runtime, ConfigurableListableBeanFactory beans, Environment environment) {
        String name = "inlay-workflow";
        return new BeanWorkflows(
                runtime.client(LazyWorkflows.class),
                new ClassProxies(beans.getBeanClassLoader()),
                VirtualThreads.areEnabled(environment)
                        ? VirtualThreads.executor(name)
                        : Executors.newCachedThreadPool(DetachedThreads.factory(name)),
                beans.getBeanProvider(ReplayMode.class).getIfAvailable(() -> ReplayMode.ON_CACHE_MISS),
                new SpringAnnotations(new EmbeddedValueResolver(beans)));
    }

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    WorkflowClient inlayWorkflowClient(BeanWorkflows workflows, ObjectProvider<WorkflowOutbox> outbox) {
        return workflows.client(outbox.getIfAvailable());
    }
}
