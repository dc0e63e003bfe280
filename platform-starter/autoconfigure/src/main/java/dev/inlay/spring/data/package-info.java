/** Spring Data repositories over a state store. They need {@code spring-data-keyvalue}, which no starter of Inlay brings. */
@NullMarked
package dev.inlay.spring.data;

import org.jspecify.annotations.NullMarked;
