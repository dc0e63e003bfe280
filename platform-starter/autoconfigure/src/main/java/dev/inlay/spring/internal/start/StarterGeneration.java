package dev.inlay.spring.internal.start;

/** Says which generation of Spring Boot a starter is made for. Each starter registers one in {@code spring.factories}. */
public interface StarterGeneration {

    /** The major version of Spring Boot. */
    int springBoot();
}
