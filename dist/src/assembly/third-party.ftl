raftns bundles the following libraries in lib/. They are unmodified, except that RocksDB's jar lacks its native
libraries for macOS and Windows. Each is listed with its Maven coordinates, its licence and its home page. Maven Central
has the sources of each under the same coordinates.

Several licences of one library are alternatives. raftns uses RocksDB under Apache-2.0 and Logback under EPL-2.0.
RocksDB's native library also contains LevelDB, Zstandard, LZ4, Snappy, zlib, bzip2 and xxHash.

The shaded client in client/ contains Netty, Protocol Buffers and Jackson Core, with their packages renamed. Its notice
is in licenses/raftns-client-shaded/.

LICENSE has the text of Apache-2.0. The other texts and the notices are in licenses/.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.groupId}:${library.artifactId}:${library.version}
    ${entry.getValue()?join(" or ")}
<#if library.url??>
    ${library.url}
</#if>
</#list>
