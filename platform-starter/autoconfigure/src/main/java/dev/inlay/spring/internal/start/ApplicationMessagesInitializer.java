package dev.inlay.spring.internal.start;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.ResourceBundleMessageSource;

/**
 * Keeps the {@code messages.properties} of the application visible. dnsjava, which multicast DNS needs, has a file of that name, which
 * would hide the one in a jar further back on the class path.
 */
final class ApplicationMessagesInitializer implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final String MESSAGES = "messages.properties";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        ClassLoader classes = context.getClassLoader();
        URL hidden = classes == null ? null : hiddenMessages(classes);
        if (hidden == null) {
            return;
        }
        ClassLoader withoutDnsjava = new ClassLoader(classes) {
            @Override
            public @Nullable URL getResource(String name) {
                return MESSAGES.equals(name) ? hidden : super.getResource(name);
            }
        };
        context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof ResourceBundleMessageSource messages) {
                    // Not the bundle class loader, so that one which the application has set still takes precedence.
                    messages.setBeanClassLoader(withoutDnsjava);
                }
                return bean;
            }
        });
    }

    /** The file that the application would find without dnsjava, if that is another one. */
    private static @Nullable URL hiddenMessages(ClassLoader classes) {
        try {
            List<URL> files = Collections.list(classes.getResources(MESSAGES));
            return files.size() > 1 && files.get(0).getPath().matches(".*/dnsjava-[^/]*/" + MESSAGES)
                    ? files.get(1)
                    : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
