/** What an instance reports about itself, for Actuator and the dashboard. */
@NullMarked
package dev.inlay.spring.internal.report;

import org.jspecify.annotations.NullMarked;
