package com.example.notes;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.boot.test.autoconfigure.orm.jpa.DataJpaTest;

/** The slice, which has another package in each generation of Spring Boot. */
@Retention(RetentionPolicy.RUNTIME)
@DataJpaTest
@interface JpaSlice {}
