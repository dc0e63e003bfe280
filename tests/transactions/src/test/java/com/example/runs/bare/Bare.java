package com.example.runs.bare;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Enables the auto-configuration in a package without actors and workflows. */
@EnableAutoConfiguration
public class Bare {}
