/**
 * The commands that Quiesce sends to Open vStorage nodes, and the decisions that follow from the answers.
 *
 * <p>A command class, such as {@link io.quiesce.remote.hosts.PowerOff}, sends commands to one node and reads its
 * answers. A decision, such as {@code QuorumGuard}, is a pure function. Only {@code steps} uses the engine and the
 * database, so the tests of the other subpackages need neither.
 *
 * <table>
 * <caption>Every program that Quiesce runs on a node. The stand-ins lie in
 *     {@code src/lab/resources/lab/standins}.</caption>
 * <tr><th>program on the host</th><th>class that reads it</th><th>stand-in in the lab</th></tr>
 * <tr><td>{@code arakoon}</td><td>{@code Arakoon}</td><td>{@code arakoon.py}</td></tr>
 * <tr><td>{@code awk}</td><td>{@code NodeProbe}, {@code VirtualMachines}, {@code ssh.Scripts}</td>
 *     <td>{@code files.py}</td></tr>
 * <tr><td>{@code cat}</td><td>{@code NodeProbe}, {@code BrokerProbe}, {@link io.quiesce.remote.hosts.PowerOff}, {@code Versions},
 *     {@code ssh.Scripts}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code date}</td><td>{@code NodeProbe}</td><td>{@code date.py}</td></tr>
 * <tr><td>{@code dd}, {@code rm}</td><td>{@code VPoolProbe}, {@code ssh.Scripts}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code df}</td><td>{@code NodeProbe}</td><td>{@code df.py}</td></tr>
 * <tr><td>{@code dmidecode}</td><td>{@code steps.BmcProbe}, on a node whose kernel does not show its UUID</td>
 *     <td>none</td></tr>
 * <tr><td>{@code dpkg-query}</td><td>{@code Versions}</td><td>{@code dpkg_query.py}</td></tr>
 * <tr><td>{@code find}, {@code touch}, {@code truncate}</td><td>{@code VPoolProbe}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code head}, {@code mkdir}, {@code mv}, {@code sha256sum}, {@code wc}</td><td>{@code ssh.Scripts}</td>
 *     <td>{@code files.py}</td></tr>
 * <tr><td>{@code hostname}</td><td>{@code NodeProbe}</td><td>none: a script that {@code seed.py} writes</td></tr>
 * <tr><td>{@code initctl}</td><td>{@code NodeProbe}</td><td>{@code upstart.py}</td></tr>
 * <tr><td>{@code journalctl}</td><td>{@code Logs}</td><td>{@code journalctl.py}</td></tr>
 * <tr><td>{@code ls}</td><td>{@code NodeExaminer}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code mountpoint}</td><td>{@code NodeProbe}, {@code NodeExaminer}, {@code VPoolProbe}</td>
 *     <td>{@code df.py}</td></tr>
 * <tr><td>{@code ovs}</td><td>{@code NodeProbe}</td><td>{@code ovs.py}</td></tr>
 * <tr><td>{@code ps}</td><td>{@code DiskLocations}, {@code ssh.Scripts}</td><td>{@code processes.py}</td></tr>
 * <tr><td>{@code python2.7}</td><td>{@code Volumes}</td><td>{@code python27.py}</td></tr>
 * <tr><td>{@code rabbitmqctl}</td><td>{@code RabbitMq}, {@code Queues}, {@code ForcedBoot}</td>
 *     <td>{@code rabbitmqctl.py}</td></tr>
 * <tr><td>{@code readlink}</td><td>{@code DiskLocations}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code rpm}</td><td>{@code Versions}, on a node without {@code dpkg-query}</td><td>none</td></tr>
 * <tr><td>{@code service}</td><td>{@code ServiceStatus}, {@code ServiceStarter}, {@code ForcedBoot}</td>
 *     <td>{@code service.py}</td></tr>
 * <tr><td>{@code shutdown}</td><td>{@link io.quiesce.remote.hosts.PowerOff}</td><td>{@code shutdown.py}</td></tr>
 * <tr><td>{@code ss}</td><td>{@code DiskLocations}</td><td>{@code sockets.py}</td></tr>
 * <tr><td>{@code sudo}</td><td>{@code ssh.Scripts}, if the inventory says so</td><td>{@code sudo.py}</td></tr>
 * <tr><td>{@code systemctl}</td><td>{@code NodeProbe}, {@code ServiceStarter}</td><td>{@code systemctl.py}</td></tr>
 * <tr><td>{@code tail}</td><td>{@code Logs}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code uname}</td><td>{@code Versions}</td><td>none: a script that {@code seed.py} writes</td></tr>
 * <tr><td>{@code virsh}</td><td>{@code VirtualMachines}, {@code MachineStartScript}</td><td>{@code virsh.py}</td></tr>
 * <tr><td>{@code env}, {@code setsid}, {@code sh}, {@code sleep}, {@code timeout}</td>
 *     <td>none: they print nothing of their own</td><td>none: the lab runs the real ones</td></tr>
 * </table>
 *
 * <p>A diagram may run any other program by the step <i>Run command on nodes</i>.
 *
 * <p>Reasons that hold for the whole package:
 *
 * <ul>
 *   <li>A missing answer never counts as a good one. Quiesce tells people that it is missing.
 *   <li>An answer in an unknown form is {@link io.quiesce.core.command.UnreadableOutputException}. The message shows the line.
 *   <li>The role that a node reports overrides its role in the inventory.
 *   <li>A health check starts services without asking a person, because a start forces nothing.
 *   <li>A problem that may go away by itself is not repaired at once. A start does not help a watcher that waits for
 *       the masters, and it uses up one of the two tries.
 * </ul>
 */
@NullMarked
package io.quiesce.stacks.openvstorage;

import org.jspecify.annotations.NullMarked;
