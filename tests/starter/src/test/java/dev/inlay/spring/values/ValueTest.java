package dev.inlay.spring.values;

import dev.inlay.spring.data.EnableStateRepositories;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;

/** The context that the tests of this package share. With the mapper of Spring Boot, so that the profile boot3 tests Jackson 2. */
@Retention(RetentionPolicy.RUNTIME)
@SpringBootTest(
        classes = ValueTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {"inlay.isolated=true", "spring.application.name=values"})
@interface ValueTest {

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableStateRepositories(considerNestedRepositories = true)
    @Import({WholeValueTests.Receiver.class, WholeValueTests.Oven.class, ChangedStateTests.Orders.class})
    class Application {}
}
