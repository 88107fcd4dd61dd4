/** Access to the services of a local cluster, a Compose project or a Helm release. */
@NullMarked
package io.myriad.cli.installation;

import org.jspecify.annotations.NullMarked;
