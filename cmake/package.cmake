# What is installed beside the programs, and the Debian package that cpack makes of it all. An
# installation runs from any folder, because the program finds its labs and orrery-node relative to itself.
set(told ${PROJECT_BINARY_DIR}/told)
file(MAKE_DIRECTORY ${told})
# The manual page and the completions come from the tables that the program itself reads words by.
add_custom_command(
    OUTPUT ${told}/orrery.1 ${told}/bash ${told}/zsh ${told}/fish
    COMMAND orrery-observer help --man > ${told}/orrery.1
    COMMAND orrery-observer completion bash > ${told}/bash
    COMMAND orrery-observer completion zsh > ${told}/zsh
    COMMAND orrery-observer completion fish > ${told}/fish
    DEPENDS orrery-observer
    VERBATIM)
add_custom_target(told ALL DEPENDS ${told}/orrery.1)

install(DIRECTORY labs assignments DESTINATION ${CMAKE_INSTALL_DATADIR}/orrery)
install(DIRECTORY starters DESTINATION ${CMAKE_INSTALL_DATADIR}/orrery PATTERN __pycache__ EXCLUDE)
install(DIRECTORY ${ORRERY_PAGE_DIR}/data DESTINATION ${CMAKE_INSTALL_DATADIR}/orrery)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright)
# The page, which is embedded in the program, contains these fonts and libraries.
set(licenses ${CMAKE_INSTALL_DOCDIR}/licenses)
install(FILES observer/ui/src/style/fonts/OFL.txt DESTINATION ${licenses} RENAME fonts)
if(ORRERY_PAGE)
    foreach(license svelte/LICENSE.md marked/LICENSE.md)
        get_filename_component(library ${license} DIRECTORY)
        install(FILES ${ORRERY_PAGE_DIR}/node_modules/${license} DESTINATION ${licenses} RENAME ${library})
    endforeach()
    # This npm package has no license file, so the sources with its two notices are shipped instead.
    foreach(source index.js wire/varint.js)
        install(FILES ${ORRERY_PAGE_DIR}/node_modules/@bufbuild/protobuf/dist/esm/${source} DESTINATION ${licenses}/protobuf-es)
    endforeach()
endif()
install(FILES ${told}/orrery.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
set(share ${CMAKE_INSTALL_DATADIR})
install(FILES ${told}/bash DESTINATION ${share}/bash-completion/completions RENAME orrery)
install(FILES ${told}/zsh DESTINATION ${share}/zsh/vendor-completions RENAME _orrery)
install(FILES ${told}/fish DESTINATION ${share}/fish/vendor_completions.d RENAME orrery.fish)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "Orrery's maintainers <orrery@localhost>")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION "It starts real processes, lets you break them, and shows every
message and every change of state as it happens.")
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
# Opened while the program runs, so that shlibdeps cannot see it.
set(CPACK_DEBIAN_PACKAGE_DEPENDS libwebsockets-evlib-uv)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS xdg-utils)
include(CPack)
