package dev.inlay.docs.configuration;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;

/** The application of the guide on configuration. {@code @InlayTest} adds the runtime. */
@SpringBootConfiguration
@Import(OrderLimit.class)
class ConfiguredShop {}
