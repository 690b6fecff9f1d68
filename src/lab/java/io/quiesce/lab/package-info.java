/**
 * Simulated clusters. Each node has a real SSH server on loopback, a real shell, a BMC that speaks Redfish, and a
 * directory with its state.
 *
 * <p>An engine gets only files from the lab: the inventory, the identity, the known hosts, and the certificate and the
 * password of the BMCs. The package knows the JDK, MINA SSHD, BouncyCastle, Jackson, SLF4J, the Servlet API and Spring.
 * It knows nothing of the product, because a shared parser or constant would prove nothing.
 *
 * <ul>
 *   <li>A command finds only the programs in the node's own directory. Python files in
 *       {@code src/lab/resources/lab/standins} play those of the storage and of the init system. {@code launch.py}
 *       there says which file plays which program.
 *   <li>A program that a command calls by an absolute path is the one of the real machine. So call programs by
 *       their names. {@link ForbiddenPrograms} refuses the dangerous paths.
 *   <li>A stand-in looks for the paths in its arguments below the node's directory. The shell opens the files of a
 *       redirection itself, and these are files of the real machine.
 *   <li>No service of a node runs. A file holds the state of each service, and the next program that reads it brings
 *       the file up to date.
 * </ul>
 */
@NullMarked
package io.quiesce.lab;

import org.jspecify.annotations.NullMarked;
