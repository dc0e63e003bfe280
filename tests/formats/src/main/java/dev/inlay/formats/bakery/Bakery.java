package dev.inlay.formats.bakery;

import dev.inlay.formats.StoppedClock;
import dev.inlay.spring.InlayRuntimeCustomizer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
@Import({Calls.class, Oven.class})
class Bakery {

    static ConfigurableApplicationContext start(Path home, String time, List<String> stores, Class<?>... moreBeans) {
        InlayRuntimeCustomizer clock = runtime -> runtime.time(StoppedClock.runningFrom(time));
        Stream<String> common = Stream.of(
                "--spring.application.name=shop",
                "--spring.main.banner-mode=off",
                "--spring.data.jpa.repositories.enabled=false",
                "--HOME=" + home,
                "--inlay.isolated=false",
                "--inlay.host-address=127.0.0.1",
                // The inbox deletes its ids by the real clock.
                "--inlay.inbox.retention=36500d",
                "--inlay.background.keep-alive=false",
                "--inlay.background.context.mdc=tenant");
        return new SpringApplicationBuilder(Bakery.class)
                .sources(moreBeans)
                .web(WebApplicationType.NONE)
                .initializers(context -> context.getBeanFactory().registerSingleton("clock", clock))
                .run(Stream.concat(common, stores.stream()).toArray(String[]::new));
    }
}
