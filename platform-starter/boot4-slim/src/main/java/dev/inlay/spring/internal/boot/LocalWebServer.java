package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.serving.ApplicationWebServer;
import org.springframework.boot.web.server.AbstractConfigurableWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;

/** Reads the settings from the factory, which combines properties and customizations by the application. */
final class LocalWebServer extends ApplicationWebServer implements ApplicationListener<WebServerInitializedEvent> {

    @Override
    public void onApplicationEvent(WebServerInitializedEvent event) {
        WebServerApplicationContext application = event.getApplicationContext();
        if ("management".equals(application.getServerNamespace())) {
            return;
        }
        AbstractConfigurableWebServerFactory factory = application
                .getBeanProvider(AbstractConfigurableWebServerFactory.class)
                .getIfUnique();
        boolean tls = factory != null && Ssl.isEnabled(factory.getSsl());
        started(
                tls,
                factory == null ? null : factory.getAddress(),
                event.getWebServer().getPort());
    }
}
