package dev.inlay.spring.internal.data;

import dev.inlay.spring.data.EnableStateRepositories;
import dev.inlay.spring.data.StateRepository;
import java.lang.annotation.Annotation;
import java.util.Collection;
import java.util.List;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.data.repository.config.RepositoryBeanDefinitionRegistrarSupport;
import org.springframework.data.repository.config.RepositoryConfigurationExtension;
import org.springframework.data.repository.config.RepositoryConfigurationExtensionSupport;
import org.springframework.data.repository.config.RepositoryConfigurationSource;
import org.springframework.data.repository.core.RepositoryMetadata;

/**
 * Registers the beans of {@link EnableStateRepositories}. There is neither an auto-configuration nor an entry in {@code
 * spring.factories}: the first would scan every application with Spring Data Redis, and the second would switch the other modules to
 * strict repository detection.
 */
public final class StateRepositoriesRegistrar extends RepositoryBeanDefinitionRegistrarSupport {

    @Override
    protected Class<? extends Annotation> getAnnotation() {
        return EnableStateRepositories.class;
    }

    @Override
    protected RepositoryConfigurationExtension getExtension() {
        return new Extension();
    }

    private static final class Extension extends RepositoryConfigurationExtensionSupport {

        @Override
        public String getModuleName() {
            return "Inlay";
        }

        @Override
        @SuppressWarnings("deprecation") // Deprecated, but abstract.
        protected String getModulePrefix() {
            return "inlay";
        }

        @Override
        public String getRepositoryFactoryBeanClassName() {
            return StateRepositoryFactoryBean.class.getName();
        }

        @Override
        protected Collection<Class<?>> getIdentifyingTypes() {
            return List.of(StateRepository.class);
        }

        /** Also applies with filters, which switch strict detection off. */
        @Override
        protected boolean useRepositoryConfiguration(RepositoryMetadata metadata) {
            return StateRepository.class.isAssignableFrom(metadata.getRepositoryInterface());
        }

        @Override
        public void postProcess(BeanDefinitionBuilder builder, RepositoryConfigurationSource source) {
            builder.addPropertyValue("store", source.getAttribute("store").orElse(""));
        }
    }
}
