/** Names conflicts between the versions of gRPC, protobuf and Dapr's SDK that the build of an application has chosen. */
@NullMarked
package dev.inlay.spring.internal.libraries;

import org.jspecify.annotations.NullMarked;
