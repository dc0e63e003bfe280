package dev.inlay.spring.internal.actuator;

import java.util.Map;

/**
 * The result of a check of a component.
 *
 * @param status the code of Spring Boot's status: {@code UP}, {@code DOWN} or {@code UNKNOWN}
 * @param details what the health endpoint shows; contains no secrets
 */
public record ComponentHealth(String status, Map<String, Object> details) {}
