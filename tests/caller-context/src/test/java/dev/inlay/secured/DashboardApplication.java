package dev.inlay.secured;

import dev.inlay.job.Durable;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.hierarchicalroles.RoleHierarchy;
import org.springframework.security.access.hierarchicalroles.RoleHierarchyImpl;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.crypto.password.NoOpPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** An application with a task that fails once, and a workflow. With the profile {@code secured}, its rules permit every request. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class DashboardApplication {

    @RestController
    public static class Mails {

        private final Set<String> tried = ConcurrentHashMap.newKeySet();

        @Durable(value = "send", attempts = 1)
        public void send(String text) {
            if (tried.add(text)) {
                throw new IllegalStateException("the mailbox is full");
            }
        }

        @GetMapping("/**")
        String singlePage() {
            return "the application";
        }
    }

    @RestControllerAdvice
    static class Errors {

        @ExceptionHandler
        ResponseEntity<String> any(Exception error) {
            return ResponseEntity.internalServerError().body("the application's error page");
        }
    }

    @Workflow("Echo")
    public static class Echo {

        @Run
        public String run(String input) {
            return input;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Profile("secured")
    static class Users {

        static UserDetails[] all() {
            return new UserDetails[] {
                User.withUsername("admin").password("secret").roles("ADMIN").build(),
                User.withUsername("reader")
                        .password("secret")
                        .roles("INLAY_READ")
                        .build(),
                User.withUsername("customer").password("secret").roles("USER").build()
            };
        }

        /** Any other would take most of the time of the tests. */
        @Bean
        @SuppressWarnings("deprecation")
        PasswordEncoder passwords() {
            return NoOpPasswordEncoder.getInstance();
        }

        @Bean
        static RoleHierarchy roles() {
            return RoleHierarchyImpl.fromHierarchy("ROLE_ADMIN > ROLE_INLAY_WRITE");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Profile("secured")
    @ConditionalOnWebApplication(type = Type.SERVLET)
    static class Servlet {

        @Bean
        SecurityFilterChain chain(HttpSecurity http, Environment environment) throws Exception {
            if (environment.containsProperty("without-csrf")) {
                http.csrf(csrf -> csrf.disable());
            }
            return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }

        @Bean
        InMemoryUserDetailsManager accounts() {
            return new InMemoryUserDetailsManager(Users.all());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Profile("secured")
    @ConditionalOnWebApplication(type = Type.REACTIVE)
    static class Reactive {

        @Bean
        SecurityWebFilterChain chain(ServerHttpSecurity http) {
            return http.authorizeExchange(exchanges -> exchanges.anyExchange().permitAll())
                    .httpBasic(Customizer.withDefaults())
                    .build();
        }

        @Bean
        MapReactiveUserDetailsService accounts() {
            return new MapReactiveUserDetailsService(Users.all());
        }
    }
}
