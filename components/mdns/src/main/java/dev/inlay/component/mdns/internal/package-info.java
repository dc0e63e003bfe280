/**
 * Name resolution by multicast DNS, compatible with Dapr's.
 */
@NullMarked
package dev.inlay.component.mdns.internal;

import org.jspecify.annotations.NullMarked;
