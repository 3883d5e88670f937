// What takes the place of a page whose script could not be loaded. It needs no other code.

export function loadFailure(): HTMLElement {
  const reload = document.createElement('button');
  reload.textContent = 'Reload';
  reload.addEventListener('click', () => location.reload());
  const message = document.createElement('p');
  message.className = 'load-failure';
  message.role = 'alert';
  message.append('This page could not be loaded. Are you offline? ', reload);
  return message;
}
