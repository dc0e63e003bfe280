package dev.inlay.spring.internal.r2dbc;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;

/**
 * Takes the place of Spring Boot's R2DBC in an application that has Spring's client for R2DBC, but perhaps no database for it. Its address
 * may be a bean, which {@code DriverImportFilter} cannot see yet.
 */
@AutoConfiguration(beforeName = {BootR2dbc.BOOT_3, BootR2dbc.BOOT_4})
// The last of those that come before Spring Boot's R2DBC, because another one may define the address.
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@Conditional(BootR2dbc.OnAddress.class)
@Import(BootR2dbc.class)
public class InlayAddressedR2dbcAutoConfiguration {}
