package dev.inlay.spring.internal.boot;

import dev.inlay.spring.internal.serving.ApplicationWebServer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/** {@link AutoConfiguration Auto-configuration} that tells the runtime where the application's web server listens. */
@AutoConfiguration(beforeName = "dev.inlay.spring.internal.serving.InlayServingAutoConfiguration")
@ConditionalOnWebApplication
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayWebServerAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(ApplicationWebServer.class)
    LocalWebServer inlayApplicationWebServer() {
        return new LocalWebServer();
    }
}
