/** How Spring's web frameworks respond to Inlay's exceptions. Not API. */
@NullMarked
package dev.inlay.spring.internal.web;

import org.jspecify.annotations.NullMarked;
