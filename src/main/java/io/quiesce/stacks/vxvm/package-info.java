/**
 * Probes and controls VxVM, CVM and VCS. Which nodes are members? Which shared volumes are open, and who holds
 * them? How does a node leave and join? What has to be resynchronised?
 *
 * <p>The package has the model, the parsers and the decisions. The service tasks are in {@code io.quiesce.stacks.vxvm.steps}.
 *
 * <table>
 * <caption>The programs that run on a node. The stand-ins are in {@code src/lab/resources/lab/standins}.</caption>
 * <thead>
 * <tr><th>program</th><th>class that reads the answer</th><th>stand-in in the lab</th></tr>
 * </thead>
 * <tbody>
 * <tr><td>{@code vxclustadm nodestate}</td><td>{@code NodeState}</td><td>{@code vxclustadm.py}</td></tr>
 * <tr><td>{@code vxclustadm nidmap}</td><td>{@code IdMap}</td><td>{@code vxclustadm.py}</td></tr>
 * <tr><td>{@code vxclustadm setmaster}, {@code startnode}, {@code stopnode}</td><td>{@link io.quiesce.remote.hosts.ChangeReceipt}</td>
 *     <td>{@code vxclustadm.py}</td></tr>
 * <tr><td>{@code vxdctl}</td><td>{@code ClusterMode}</td><td>{@code vxdctl.py}</td></tr>
 * <tr><td>{@code vxdg list}</td><td>{@code DiskGroup}</td><td>{@code vxdg.py}</td></tr>
 * <tr><td>{@code vxprint -lv}</td><td>{@code VolumeRecords}</td><td>{@code vxprint.py}</td></tr>
 * <tr><td>{@code vxprint -ht}</td><td>{@link RecordTable}, {@code PlexRecords}</td><td>{@code vxprint.py}</td></tr>
 * <tr><td>{@code vxprint -v -F}</td><td>{@code FastResync}</td><td>{@code vxprint.py}</td></tr>
 * <tr><td>{@code vxtask list}</td><td>{@code RecoveryTask}</td><td>{@code vxtasks.py}</td></tr>
 * <tr><td>{@code vxstat -f b}</td><td>{@code RecoveryCount}</td><td>{@code vxtasks.py}</td></tr>
 * <tr><td>{@code gabconfig -a}</td><td>{@code GabPorts}</td><td>{@code gab.py}</td></tr>
 * <tr><td>{@code vxfenadm -d}</td><td>{@code FencingState}</td><td>{@code gab.py}</td></tr>
 * <tr><td>{@code hastatus -sum}</td><td>{@code SystemSummary}</td><td>{@code hacli.py}</td></tr>
 * <tr><td>{@code hagrp -state}, {@code -display}</td><td>{@link AttributeTable}</td><td>{@code hagrp.py}</td></tr>
 * <tr><td>{@code hagrp -dep}</td><td>{@code GroupDependencies}</td><td>{@code hagrp.py}</td></tr>
 * <tr><td>{@code hagrp -offline}, {@code -online}, {@code -switch}</td><td>{@link io.quiesce.remote.hosts.ChangeReceipt}</td>
 *     <td>{@code hagrp.py}</td></tr>
 * <tr><td>{@code hares -display}</td><td>{@link AttributeTable}</td><td>{@code hacli.py}</td></tr>
 * <tr><td>{@code hares -dep}, {@code hatype -display}</td><td>{@code ResourceTables}</td><td>{@code hares.py}</td></tr>
 * <tr><td>{@code hares -offline}, {@code -online}</td><td>{@link io.quiesce.remote.hosts.ChangeReceipt}</td>
 *     <td>{@code hares.py}</td></tr>
 * <tr><td>{@code haclus -value}</td><td>{@code VcsAnswers}</td><td>{@code hacli.py}</td></tr>
 * <tr><td>{@code systemctl status}, {@code start}, of {@code vcs}</td><td>the script of {@code Clustering}</td>
 *     <td>{@code systemctl.py}</td></tr>
 * <tr><td>{@code hasys -state}, {@code hastart}</td><td>the script of {@code Clustering}</td>
 *     <td>{@code hacli.py}</td></tr>
 * <tr><td>{@code hastop -local}, {@code fsclustadm cfsdeinit}</td><td>{@link io.quiesce.remote.hosts.ChangeReceipt}</td>
 *     <td>{@code hacli.py}, {@code cfs.py}</td></tr>
 * <tr><td>{@code fsclustadm showprimary}</td><td>{@code OpenAnswers}</td><td>{@code cfs.py}</td></tr>
 * <tr><td>{@code fsclustadm setprimary}, {@code mount}, {@code umount}, {@code vxumount}</td><td>{@link io.quiesce.remote.hosts.ChangeReceipt}</td>
 *     <td>{@code cfs.py}</td></tr>
 * <tr><td>{@code losetup -a}</td><td>{@code HostUses}</td><td>{@code cfs.py}</td></tr>
 * <tr><td>{@code ls /dev/odm}</td><td>the script of {@code OpenVolumes}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code lsof}</td><td>{@code OpenFiles}</td><td>{@code processes.py}</td></tr>
 * <tr><td>{@code cat /proc/self/mountinfo}</td><td>{@code MountTable}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code cat /proc/swaps}, {@code cat /var/lib/nfs/etab}</td><td>{@code HostUses}</td>
 *     <td>{@code files.py}</td></tr>
 * <tr><td>{@code uname -n}</td><td>{@code MemberAnswers}</td><td>a script that {@code ../seed.py} writes</td></tr>
 * <tr><td>{@code cmviewcl}, looked for and never run</td><td>{@code MemberAnswers}</td>
 *     <td>{@code vx_files.py}</td></tr>
 * <tr><td>the lines of {@code applications} in the inventory</td><td>{@link io.quiesce.remote.hosts.Applications}</td>
 *     <td>{@code application.py}</td></tr>
 * <tr><td>{@code ps}, {@code sudo}</td><td>the scripts of {@code io.quiesce.remote.ssh}</td>
 *     <td>{@code processes.py}, {@code sudo.py}</td></tr>
 * <tr><td>{@code awk cat dd head mkdir mv rm sha256sum tr wc}</td>
 *     <td>the scripts of {@code io.quiesce.remote.ssh} and {@code Probes}</td><td>{@code files.py}</td></tr>
 * <tr><td>{@code sh env setsid sleep timeout}</td>
 *     <td>the scripts of {@code io.quiesce.remote.ssh} and {@code Probes}</td><td>none: the lab runs the real ones</td></tr>
 * </tbody>
 * </table>
 *
 * <h2>Rules for the whole package</h2>
 *
 * <ul>
 * <li>An answer in an unknown form is {@link io.quiesce.core.command.UnreadableOutputException}, and the message shows the line. The
 *     package never reads such an answer as "closed" or "left".
 * <li>An answer may be cut off, or empty because {@code vxconfigd} is disabled. So a parser asks for every part that
 *     another answer names, such as each volume or each member.
 * <li>An exit code proves nothing about the cluster. After each request the run probes the cluster again.
 * <li>No command uses force. {@code docs/reference/veritas.md} lists the commands that are never sent.
 * <li>Most layouts come from public documents, and some from other programs that read them.
 *     {@code stacks/vxvm/ASSUMPTIONS.md} lists what no document confirms, and which class assumes it.
 * <li>A decision is a pure function of answers, such as {@code LeavePlan}, {@code LeaveFindings} and
 *     {@code LeaveProof}. Its tests need neither a host nor the engine.
 * <li>The parsers are tested in groups: {@code ClusterTablesTest}, {@code VolumeListsTest}, {@code HostUsesTest} and
 *     {@code VcsAnswersTest}.
 * </ul>
 */
@NullMarked
package io.quiesce.stacks.vxvm;

import org.jspecify.annotations.NullMarked;
