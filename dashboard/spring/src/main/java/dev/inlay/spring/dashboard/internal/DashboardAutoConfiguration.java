package dev.inlay.spring.dashboard.internal;

import dev.inlay.InlayRuntime;
import dev.inlay.spring.internal.dashboard.DashboardApi;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import dev.inlay.time.TimeSource;
import java.util.Map;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.handler.SimpleUrlHandlerMapping;

/** {@link AutoConfiguration Auto-configuration} for the dashboard, which is off unless a property turns it on. */
@AutoConfiguration(afterName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnProperty(name = "inlay.dashboard.enabled", havingValue = "true")
@ConditionalOnBean(InlayRuntime.class)
@EnableConfigurationProperties(DashboardProperties.class)
public class DashboardAutoConfiguration {

    /** Before the controllers, so that one for all paths, as of a single-page application, does not hide the dashboard. */
    private static final int ORDER = -50;

    @Bean
    EmbeddedDashboard inlayDashboard(
            InlayRuntime runtime, ObjectProvider<OutboxLifecycle> outboxes, DashboardProperties properties) {
        OutboxLifecycle outbox = outboxes.getIfUnique();
        TimeSource time = TimeSource.system();
        return new EmbeddedDashboard(
                runtime.app().appId(),
                () -> new InProcessTransport(new DashboardApi(runtime, outbox, true, time), time),
                properties,
                time);
    }

    @Bean
    DashboardMeters inlayDashboardMeters(EmbeddedDashboard dashboard) {
        return new DashboardMeters(dashboard.levels(), TimeSource.system());
    }

    @Bean
    DashboardLink inlayDashboardLink(
            ObjectProvider<DashboardAuthorization> authorization, EmbeddedDashboard dashboard) {
        return new DashboardLink(authorization, dashboard.path());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.SERVLET)
    @ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
    static class Servlet {

        @Bean
        DashboardAuthorization inlayDashboardAuthorization(
                ListableBeanFactory beans, EmbeddedDashboard dashboard, DashboardProperties properties) {
            return beans.containsBean("springSecurityFilterChain")
                    ? new RoleAuthorization(beans, properties)
                    : new TokenAuthorization(dashboard.appId(), properties);
        }

        /** Not a servlet of its own: with two servlets, Spring Security 6 refuses the application's request matchers. */
        @Bean
        SimpleUrlHandlerMapping inlayDashboardMapping(
                EmbeddedDashboard dashboard, DashboardAuthorization authorization) {
            return new SimpleUrlHandlerMapping(
                    Map.of(dashboard.path() + "/**", new ServletHandler(dashboard, authorization)), ORDER);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = Type.REACTIVE)
    static class Reactive {

        private static final String SECURITY = "org.springframework.security.web.server.WebFilterChainProxy";

        @Bean
        DashboardAuthorization inlayDashboardAuthorization(
                ListableBeanFactory beans, EmbeddedDashboard dashboard, DashboardProperties properties) {
            ClassLoader loader = getClass().getClassLoader();
            return ClassUtils.isPresent(SECURITY, loader)
                            && beans.getBeanNamesForType(ClassUtils.resolveClassName(SECURITY, loader)).length > 0
                    ? new RoleAuthorization(beans, properties)
                    : new TokenAuthorization(dashboard.appId(), properties);
        }

        @Bean
        ReactiveLoginFilter inlayDashboardLoginFilter() {
            return new ReactiveLoginFilter();
        }

        @Bean
        ReactiveMapping inlayDashboardMapping(EmbeddedDashboard dashboard, DashboardAuthorization authorization) {
            return new ReactiveMapping(
                    Map.of(dashboard.path() + "/**", new ReactiveHandler(dashboard, authorization)), ORDER);
        }
    }
}
